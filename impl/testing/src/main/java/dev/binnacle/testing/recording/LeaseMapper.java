package dev.binnacle.testing.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.testing.recording.ModelMapper.Exchange;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;

/** Translates grants and revocations for the checker, and the refusals that say whether a lease exists. */
final class LeaseMapper {
    static final String GRANT = "Lease/LeaseGrant";
    static final String REVOKE = "Lease/LeaseRevoke";

    private LeaseMapper() {}

    /** Returns empty for other calls, and for those whose outcome is unknown. */
    static Optional<Exchange> exchange(RecordedCall call) {
        boolean isNotFound = call.hasEndedWith(Status.Code.NOT_FOUND);
        Optional<EtcdRequest> request = switch (call.method) {
            case GRANT -> grant(call);
            case REVOKE ->
                call.request(LeaseRevokeRequest.parser()).map(revoke -> new EtcdRequest.Revoke(revoke.getID()));
            case "KV/Put" ->
                call.request(PutRequest.parser())
                        .filter(put -> isNotFound && put.getLease() != 0)
                        .map(put -> EtcdRequest.single(new EtcdRequest.Put(
                                ModelMapper.text(put.getKey()), ModelMapper.text(put.getValue()), put.getLease())));
            default -> Optional.empty();
        };
        String error = !call.method.equals(GRANT)
                ? isNotFound ? EtcdResponse.LEASE_NOT_FOUND : ""
                : call.hasEndedWith(Status.Code.FAILED_PRECONDITION) ? EtcdResponse.LEASE_EXISTS : "";
        return request.flatMap(each -> (error.isEmpty()
                        ? call.revision().map(revision -> new EtcdResponse(revision, true, List.of(), ""))
                        : Optional.of(new EtcdResponse(0, false, List.of(), error)))
                .map(response -> new Exchange(call.connection, call.callNs, call.returnNs(), each, response)));
    }

    /** Returns the grant of a call, with the id that the member chose if the client did not. */
    static Optional<EtcdRequest> grant(RecordedCall call) {
        return call.response(LeaseGrantResponse.parser())
                .map(LeaseGrantResponse::getID)
                .or(() -> call.request(LeaseGrantRequest.parser()).map(LeaseGrantRequest::getID))
                .filter(lease -> lease != 0)
                .map(EtcdRequest.Grant::new);
    }
}
