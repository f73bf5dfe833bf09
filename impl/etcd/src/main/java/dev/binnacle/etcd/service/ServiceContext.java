package dev.binnacle.etcd.service;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.statemachine.metrics.MetricFactory;

/** The member and the helpers that every service uses. */
public record ServiceContext(
        MemberApi member,
        RequestMapper requestMapper,
        ResponseMapper responseMapper,
        CommandRunner commandRunner,
        RequestMetrics requestMetrics,
        MetricFactory metricFactory) {}
