package io.latchkey.testing.e2e;

import java.io.IOException;

/**
 * One kind of request that the memory harness can send.
 *
 * @param http whether it goes to the HTTP port; otherwise to the client port
 */
record RequestType(String name, boolean http, Encoder encoder) {

    /** Creates the bytes of one request. */
    interface Encoder {
        byte[] encode(Sample sample) throws IOException;
    }

    /**
     * The variable parts of one request.
     *
     * @param number counts the requests of a flood from 0
     * @param name unique to this request, and possibly long
     * @param value an ASCII payload
     * @param token the access token of an administrator
     * @param lease a live lease
     * @param zxid a recent transaction, after which long polls wait for changes
     */
    record Sample(int number, String name, String value, String token, String lease, long zxid) {
        /** The namespace whose key {@link #LARGE_KEY} is read and watched. */
        static final String READ_NAMESPACE = "big";

        /** A namespace with many large values. */
        static final String WIDE_NAMESPACE = "wide";

        static final String LARGE_KEY = "large";
        static final int WRITE_NAMESPACES = 8;

        String writeNamespace() {
            return "n" + number % WRITE_NAMESPACES;
        }

        /** The start of the value, for fields with a length limit. */
        String text(int lengthMax) {
            return value.substring(0, Math.min(value.length(), lengthMax));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
