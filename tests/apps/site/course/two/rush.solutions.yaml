second-cashier: [cashier at till]
