package io.latchkey.protocol;

import org.jspecify.annotations.Nullable;

/** The client request types, with their wire codes. */
public enum OpCode {
    CREATE(1, "CREA"),
    DELETE(2, "DELE"),
    EXISTS(3, "EXIS"),
    GET_DATA(4, "GETD"),
    SET_DATA(5, "SETD"),
    GET_ACL(6, "GETA"),
    SET_ACL(7, "SETA"),
    GET_CHILDREN(8, "GETC"),
    SYNC(9, "SYNC"),
    PING(11, "PING"),
    GET_CHILDREN2(12, "GETC"),
    /** Only valid inside a multi. */
    CHECK(13, "CHEC"),
    MULTI(14, "MULT"),
    CREATE2(15, "CREA"),
    RECONFIG(16, "RECO"),
    CHECK_WATCHES(17, "CHKW"),
    REMOVE_WATCHES(18, "REMW"),
    CREATE_CONTAINER(19, "CREA"),
    CREATE_TTL(21, "CREA"),
    MULTI_READ(22, "MLTR"),
    AUTH(100, "AUTH"),
    SASL(102, "SASL"),
    SET_WATCHES(101, "SETW"),
    GET_EPHEMERALS(103, "GETE"),
    GET_ALL_CHILDREN_NUMBER(104, "GETACN"),
    SET_WATCHES2(105, "STW2"),
    ADD_WATCH(106, "ADDW"),
    WHO_AM_I(107, "HOMI"),
    CLOSE_SESSION(-11, "CLOS"),
    /**
     * This and the following are Latchkey's requests, numbered far from ZooKeeper's. They require the negotiated
     * extension.
     */
    ACQUIRE(1_001, "LOCK"),
    REJOIN(1_002, "LCKR"),
    TAKE_PERMITS(1_003, "PERM"),
    /** A write with its author and comment. */
    NOTED(1_004, "NOTE"),
    /** Configuration subscriptions: clients receive values and acknowledge them. */
    FOLLOW(1_005, "FOLL"),
    UNFOLLOW(1_006, "UNFO"),
    TAKEN(1_007, "TAKE");

    private static final int SMALLEST = -11;
    private static final @Nullable OpCode[] BY_TYPE = new @Nullable OpCode[1_007 - SMALLEST + 1];

    static {
        for (OpCode op : values()) {
            BY_TYPE[op.type - SMALLEST] = op;
        }
    }

    private final int type;
    private final String shortName;

    OpCode(int type, String shortName) {
        this.type = type;
        this.shortName = shortName;
    }

    public int type() {
        return type;
    }

    /** Returns the short name for monitoring, or {@code NA} if there was no request. */
    public static String shortName(int type) {
        OpCode op = of(type);
        return op == null ? "NA" : op.shortName;
    }

    /** Returns whether the request requires the negotiated extension. */
    public boolean isExtension() {
        return type >= ACQUIRE.type;
    }

    /** Returns null if the code is not a valid client request. */
    public static @Nullable OpCode of(int type) {
        int index = type - SMALLEST;
        return index >= 0 && index < BY_TYPE.length ? BY_TYPE[index] : null;
    }
}
