package dev.binnacle.system.e2e.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * What requests take from earlier responses. {@code $R-2} is two below the store's revision, {@code <a>} is the bytes
 * of "a", and {@code <9 bytes>} is so many bytes.
 */
final class Variables {
    private static final Pattern REVISION = Pattern.compile("\\$R([+-]\\d+)");
    private static final Pattern BYTES = Pattern.compile("<(?:(\\d+) bytes|([^>]*))>");

    private final String peerUrl;
    private long revision = 1;
    private String leader = "{}";
    private String memberId = "0";
    private String token = "";

    /** @param peerUrl for a member that never starts */
    Variables(String peerUrl) {
        this.peerUrl = peerUrl;
    }

    long revision() {
        return revision;
    }

    /** Empty without a login. */
    String token() {
        return token;
    }

    void learn(String rpc, JsonObject response) {
        revision = Math.max(revision, Messages.revisionOf(response));
        switch (rpc) {
            case "Election/Campaign" -> leader = String.valueOf(response.get("leader"));
            case "Cluster/MemberAdd" ->
                memberId = response.getAsJsonObject("member").get("ID").getAsString();
            case "Auth/Authenticate" -> token = response.get("token").getAsString();
            case "Auth/AuthDisable" -> token = "";
            default -> {}
        }
    }

    String jsonOf(String request) {
        String text = REVISION.matcher(request).replaceAll(match -> "" + (revision + Long.parseLong(match.group(1))));
        return BYTES.matcher(text)
                .replaceAll(match -> {
                    String bytes =
                            match.group(1) == null ? match.group(2) : "x".repeat(Integer.parseInt(match.group(1)));
                    return "'" + Base64.getEncoder().encodeToString(bytes.getBytes(UTF_8)) + "'";
                })
                .replace("$LEADER", leader)
                .replace("$MEMBER", memberId)
                .replace("$PEER", peerUrl)
                .replace('\'', '"');
    }
}
