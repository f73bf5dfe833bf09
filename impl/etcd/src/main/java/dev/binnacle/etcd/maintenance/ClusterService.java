package dev.binnacle.etcd.maintenance;

import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberAddResponse;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberListResponse;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberPromoteResponse;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.MemberRemoveResponse;
import dev.binnacle.etcd.api.MemberUpdateRequest;
import dev.binnacle.etcd.api.MemberUpdateResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberAddResult;
import dev.binnacle.store.mvcc.View;
import java.util.List;

/** etcd's Cluster service. As in etcd, its response headers have no revision. */
public final class ClusterService {
    private final MemberApi member;
    private final ResponseMapper responseMapper;

    public ClusterService(ServiceContext context) {
        this.member = context.member();
        this.responseMapper = context.responseMapper();
    }

    public List<ServedMethod<?, ?>> definition(MethodFactory methods) {
        return List.of(
                methods.unary(ClusterGrpc.getMemberAddMethod(), this::add),
                methods.unary(ClusterGrpc.getMemberRemoveMethod(), this::remove),
                methods.unary(ClusterGrpc.getMemberUpdateMethod(), this::update),
                methods.unary(ClusterGrpc.getMemberListMethod(), this::list),
                methods.unary(ClusterGrpc.getMemberPromoteMethod(), this::promote));
    }

    private void add(MemberAddRequest request, UnaryCall<MemberAddResponse> call) throws InvalidRequestException {
        List<String> peerUrls = PeerUrlValidator.validated(request.getPeerURLsList());
        member.membership()
                .addMember(
                        peerUrls,
                        request.getIsLearner(),
                        call.<MemberAddResult>onResult(added -> call.send(MemberAddResponse.newBuilder()
                                .setHeader(header())
                                .setMember(ResponseMapper.member(added.member()))
                                .addAllMembers(memberMessages(added.members()))
                                .build())));
    }

    private void remove(MemberRemoveRequest request, UnaryCall<MemberRemoveResponse> call) {
        member.membership()
                .removeMember(
                        request.getID(),
                        call.<List<ClusterMember>>onResult(members -> call.send(MemberRemoveResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(memberMessages(members))
                                .build())));
    }

    /** As in etcd, the URLs are not validated. */
    private void update(MemberUpdateRequest request, UnaryCall<MemberUpdateResponse> call) {
        member.membership()
                .updateMember(
                        request.getID(),
                        List.copyOf(request.getPeerURLsList()),
                        call.<List<ClusterMember>>onResult(members -> call.send(MemberUpdateResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(memberMessages(members))
                                .build())));
    }

    private void list(MemberListRequest request, UnaryCall<MemberListResponse> call) {
        if (request.getLinearizable()) {
            member.linearizableView(call.onView(view -> sendList(view, call)));
        } else {
            sendList(member.view(), call);
        }
    }

    private void sendList(View view, UnaryCall<MemberListResponse> call) {
        call.send(MemberListResponse.newBuilder()
                .setHeader(header())
                .addAllMembers(memberMessages(view.members()))
                .build());
    }

    private void promote(MemberPromoteRequest request, UnaryCall<MemberPromoteResponse> call) {
        member.membership()
                .promoteMember(
                        request.getID(),
                        call.<List<ClusterMember>>onResult(members -> call.send(MemberPromoteResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(memberMessages(members))
                                .build())));
    }

    private ResponseHeader header() {
        return responseMapper.header(0);
    }

    private static List<Member> memberMessages(List<ClusterMember> members) {
        return members.stream().map(ResponseMapper::member).toList();
    }
}
