package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.EtcdRequest.Compare;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Transfers money between accounts; the total must stay constant. Each value contains a number that makes it unique.
 */
final class BankWorkload implements Workload {
    private static final int ACCOUNT_COUNT = 5;
    private static final int INITIAL_BALANCE = 100;
    private static final String PREFIX = "bank/";

    private final AtomicLong values = new AtomicLong();
    private final AtomicLong checkCount = new AtomicLong();
    private final List<String> violations = Collections.synchronizedList(new ArrayList<>());

    @Override
    public String name() {
        return "bank";
    }

    @Override
    public boolean hasOwnCheck() {
        return true;
    }

    @Override
    public long checkCount() {
        return checkCount.get();
    }

    @Override
    public List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public void step(RecordedClient client) {
        var response = client.call(EtcdRequests.prefix(PREFIX, 0, 0));
        List<KeyValue> accounts = EtcdRequests.keyValues(response);
        if (!response.isOk()) {
            return;
        }
        if (accounts.isEmpty()) {
            openAccounts(client);
            return;
        }
        checkCount.incrementAndGet();
        int sum = accounts.stream().mapToInt(BankWorkload::balance).sum();
        if (sum != ACCOUNT_COUNT * INITIAL_BALANCE) {
            violations.add("at revision " + EtcdRequests.revision(response) + ", " + client.member()
                    + " returned accounts with a total of " + sum + " instead of " + ACCOUNT_COUNT * INITIAL_BALANCE
                    + " in all: "
                    + accounts);
        }
        transfer(client, accounts);
    }

    private void openAccounts(RecordedClient client) {
        List<Step> deposits = new ArrayList<>();
        for (int i = 0; i < ACCOUNT_COUNT; i++) {
            deposits.add(EtcdRequests.putStep(PREFIX + i, valueOf(INITIAL_BALANCE)));
        }
        client.call(new Txn(
                List.of(EtcdRequests.createRevisionEquals(PREFIX + 0, 0)),
                deposits,
                List.of(EtcdRequests.getStep(PREFIX + 0))));
    }

    private void transfer(RecordedClient client, List<KeyValue> accounts) {
        KeyValue source = accounts.get(client.random().nextInt(accounts.size()));
        KeyValue target = accounts.get(client.random().nextInt(accounts.size()));
        if (source.key().equals(target.key()) || balance(source) == 0) {
            return;
        }
        int transferAmount = 1 + client.random().nextInt(balance(source));
        List<Compare> unchanged = List.of(
                EtcdRequests.modRevisionEquals(source.key(), source.mod()),
                EtcdRequests.modRevisionEquals(target.key(), target.mod()));
        List<Step> puts = List.of(
                EtcdRequests.putStep(source.key(), valueOf(balance(source) - transferAmount)),
                EtcdRequests.putStep(target.key(), valueOf(balance(target) + transferAmount)));
        client.call(new Txn(unchanged, puts, List.of(EtcdRequests.getStep(source.key()))));
    }

    private String valueOf(int transferAmount) {
        return transferAmount + " b" + values.incrementAndGet();
    }

    private static int balance(KeyValue account) {
        return Integer.parseInt(account.value().substring(0, account.value().indexOf(' ')));
    }
}
