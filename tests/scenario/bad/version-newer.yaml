orrery: 3
something: new
