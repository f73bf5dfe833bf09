package dev.binnacle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.membership.MembershipRequests;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
    private static final String FAILURES = "etcd_server_learner_promote_failures";

    @Test
    void each_refused_promotion_is_counted() {
        BareNode node = new BareNode();
        MembershipRequests requests = new MembershipRequests(node.replica);
        NodeMetrics.register(node.context, requests);
        node.start();
        node.addMembers(Members.voters(1, 2));
        node.lead();
        assertThat(node.metric(FAILURES)).isZero();

        requests.promoteMember(2, new Outcome<>());
        requests.promoteMember(9, new Outcome<>());
        node.clock.settle();

        assertThat(node.metric(FAILURES)).isEqualTo(2);
    }
}
