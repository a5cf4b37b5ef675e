GROUPS = "store-a", "store-b", "store-c"
FIRST_OWNERS = {1: "store-a", 2: "store-a", 3: "store-b", 4: "store-b"}
