package io.latchkey.server.config.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DraftWriteTest {
    private final Leader leader = new Leader();

    private void save(String key, int bytes) {
        Draft draft = new Draft(
                new ConfigKey("app", key),
                new byte[bytes],
                0,
                "ann",
                "ann",
                "",
                "",
                0,
                0,
                0,
                Draft.Membership.NONE,
                DraftReview.NONE);
        List<Request> ops = new DraftSave("app", List.of(new DraftSave.Item(draft, -1)), null)
                .plan(new ConfigTree(leader.tree()), Provenance.SERVER)
                .requests();
        assertThat(leader.submit(new Submission(0, 0, Caller.SERVER, null, new Request.Multi(ops)))
                        .error())
                .isEqualTo(ErrorCode.OK);
    }

    @Test
    @Tag("e2e")
    void drafts_are_limited_in_count_and_total_size() {
        leader.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        save("first", 1);
        List<Request> most = new ArrayList<>();
        for (int i = 1; i < DraftWrite.DRAFTS_MAX; i++) {
            most.add(new Request.Create(
                    "/latchkey/drafts/app/" + i,
                    "{}".getBytes(StandardCharsets.UTF_8),
                    Acl.OPEN,
                    CreateMode.PERSISTENT));
        }
        leader.submit(Submission.ofServer(new Request.Multi(most)));
        assertThatThrownBy(() -> save("one more", 1))
                .isInstanceOfSatisfying(
                        ConfigWriteException.class,
                        e -> assertThat(e.reason()).isEqualTo(ConfigFailureReason.TOO_LARGE))
                .hasMessageContaining("1000 drafts");
        save("first", 1_000);
        assertThatThrownBy(() -> save("first", (int) DraftWrite.BYTES_MAX)).isInstanceOf(ConfigWriteException.class);
    }

    @Test
    void approval_stored_by_an_earlier_release_is_valid_until_the_draft_changes() {
        leader.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        save("key", 1);
        byte[] stored =
                ("{\"v\":1,\"by\":\"ben\",\"draft\":\"" + draft("key").id() + "\"}").getBytes(StandardCharsets.UTF_8);
        String path = DraftStore.approvalPath(new ConfigKey("app", "key"));
        leader.submit(Submission.ofServer(new Request.Create(path, stored, Acl.OPEN, CreateMode.PERSISTENT)));
        assertThat(draft("key").review().approvers()).containsExactly("ben");
        save("key", 2);
        assertThat(draft("key").review().approvers()).isEmpty();
    }

    @Test
    void drafts_saved_together_by_an_earlier_release_remain_one_request_after_an_edit() {
        saveAsEarlierRelease("url", "password");
        String request = draft("url").request();
        storeApproval("password", "");
        assertThat(approvers("password")).containsExactly("ben");

        save("url", 2);

        assertThat(List.of(draft("url").request(), draft("password").request())).containsOnly(request);
        assertThat(approvers("password")).isEmpty();
    }

    @Test
    void approval_lapses_when_a_server_of_an_earlier_release_discards_another_draft() {
        saveAsEarlierRelease("url", "password");
        storeApproval("password", ",\"revision\":\"" + request("url").revision() + "\"");
        assertThat(approvers("password")).containsExactly("ben");

        leader.submit(Submission.ofServer(new Request.Delete("/latchkey/drafts/app/url", Request.ANY_VERSION)));

        assertThat(approvers("password")).isEmpty();
    }

    private void saveAsEarlierRelease(String... keys) {
        leader.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        save("unrelated", 1);
        List<Request> ops = new ArrayList<>();
        for (String key : keys) {
            ops.add(create(
                    key,
                    "{\"v\":1,\"key\":\"" + key + "\",\"author\":\"ann\",\"person\":\"ann\",\"version\":1}\nvalue"));
        }
        leader.submit(Submission.ofServer(new Request.Multi(ops)));
    }

    private void storeApproval(String key, String moreFields) {
        leader.submit(Submission.ofServer(create(
                key + "/approval",
                "{\"v\":1,\"all\":[\"ben\"],\"draft\":\"" + draft(key).id() + "\"" + moreFields + "}")));
    }

    private static Request create(String name, String data) {
        return new Request.Create(
                "/latchkey/drafts/app/" + name, data.getBytes(StandardCharsets.UTF_8), Acl.OPEN, CreateMode.PERSISTENT);
    }

    private ReviewRequest request(String key) {
        return new DraftStore(leader.tree(), "app")
                .requestsOf(List.of(draft(key)))
                .get(0);
    }

    private List<String> approvers(String key) {
        return request(key).review(draft(key)).approvers();
    }

    private Draft draft(String key) {
        return Objects.requireNonNull(new DraftStore(leader.tree(), "app").get(new ConfigKey("app", key)));
    }
}
