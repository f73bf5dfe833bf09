package dev.binnacle.harness.host;

import java.util.Locale;

/** What a fault may require from the machine, the backend and the system under test. */
public enum Capability {
    /** Members are processes that can be killed, stopped and started. */
    PROCESSES("kill, pause and restart members"),
    /** Each direction of each link between members can be cut. */
    LINKS("cut links between members in one direction"),
    RESETS("reset connections between members"),
    LOSS("drop a percentage of the packets"),
    DELAYS("delay traffic between members"),
    BANDWIDTH("limit the bandwidth between members"),
    /** Packets can be duplicated, reordered and corrupted. */
    PACKETS("duplicate, reorder and corrupt packets"),
    LINK_DOWN("disconnect a member's network interface"),
    /** Each member's data is on a file system of its own. */
    DISKS("fill, freeze, slow down and fail disks"),
    POWER_CUT("lose data that was not synced"),
    /** The files of a stopped member can be changed. */
    FILES("wipe, truncate and flip bits in files"),
    /** The system promises to recover by itself from these. */
    MISHAPS("unmount volumes, make calls fail, restore only some members"),
    CLOCKS("change a member's clock"),
    HEAP("limit a member's heap"),
    FLAGS("restart a member with other flags"),
    /** Members can be added and removed through the API. */
    MEMBERSHIP("add, remove and replace members"),
    ADMIN("transfer leadership, defragment, compact");

    private final String description;

    Capability(String description) {
        this.description = description;
    }

    /** The name in reports, such as {@code power-cut}. */
    public String displayName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The purpose, as printed by {@code binnacle campaign doctor}. */
    public String description() {
        return description;
    }
}
