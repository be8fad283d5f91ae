package org.milena.tests.zones;

import java.nio.file.Path;

/** One machine with everything that runs in its zone. */
record Zone(String name, Machine machine, DatabaseMember database, ApplicationServer server) {

    static Zone of(int number, Path shared) {
        String name = "zone-" + (char) ('a' + number - 1);
        Machine machine = new Machine(number, shared.resolve(name));
        return new Zone(name, machine, new DatabaseMember(machine, name), new ApplicationServer(machine, shared));
    }

    /** Also the id of its broker. */
    int number() {
        return machine.number();
    }

    @Override
    public String toString() {
        return name;
    }
}
