package dev.binnacle.store.command;

import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;

/** Encodes {@link AuthCommand}s for {@link CommandCodec}: one byte for the type, then the fields in order. */
record AuthCommandCodec(CommandWriter out) implements AuthCommand.Handler<CommandWriter> {
    /** The ordinal is the encoded byte: append new constants, never reorder them. */
    private enum Kind {
        ENABLE,
        DISABLE,
        ADD_USER,
        DELETE_USER,
        CHANGE_PASSWORD,
        GRANT_ROLE,
        REVOKE_ROLE,
        ADD_ROLE,
        DELETE_ROLE,
        GRANT_PERMISSION,
        REVOKE_PERMISSION,
        ASSIGN_TOKEN
    }

    static AuthCommand decode(CommandReader in) {
        return switch (in.enumValue(Kind.values())) {
            case ENABLE -> new AuthCommand.Enable();
            case DISABLE -> new AuthCommand.Disable();
            case ADD_USER -> new AuthCommand.AddUser(in.text(), in.bytes(), in.flags(1)[0]);
            case DELETE_USER -> new AuthCommand.DeleteUser(in.text());
            case CHANGE_PASSWORD -> new AuthCommand.ChangePassword(in.text(), in.bytes());
            case GRANT_ROLE -> new AuthCommand.GrantRole(in.text(), in.text());
            case REVOKE_ROLE -> new AuthCommand.RevokeRole(in.text(), in.text());
            case ADD_ROLE -> new AuthCommand.AddRole(in.text());
            case DELETE_ROLE -> new AuthCommand.DeleteRole(in.text());
            case GRANT_PERMISSION ->
                new AuthCommand.GrantPermission(
                        in.text(),
                        new Permission(in.enumValue(Permission.Kind.values()), new KeyRange(in.bytes(), in.bytes())));
            case REVOKE_PERMISSION -> new AuthCommand.RevokePermission(in.text(), new KeyRange(in.bytes(), in.bytes()));
            case ASSIGN_TOKEN -> new AuthCommand.AssignToken(in.text(), in.number(), in.text());
        };
    }

    private CommandWriter kind(Kind kind) {
        return out.rawByte(kind.ordinal());
    }

    @Override
    public CommandWriter onEnable(AuthCommand.Enable enable) {
        return kind(Kind.ENABLE);
    }

    @Override
    public CommandWriter onDisable(AuthCommand.Disable disable) {
        return kind(Kind.DISABLE);
    }

    @Override
    public CommandWriter onAddUser(AuthCommand.AddUser add) {
        return kind(Kind.ADD_USER).text(add.name()).bytes(add.password()).flags(add.hasNoPassword());
    }

    @Override
    public CommandWriter onDeleteUser(AuthCommand.DeleteUser delete) {
        return kind(Kind.DELETE_USER).text(delete.name());
    }

    @Override
    public CommandWriter onChangePassword(AuthCommand.ChangePassword change) {
        return kind(Kind.CHANGE_PASSWORD).text(change.name()).bytes(change.password());
    }

    @Override
    public CommandWriter onGrantRole(AuthCommand.GrantRole grant) {
        return kind(Kind.GRANT_ROLE).text(grant.user()).text(grant.role());
    }

    @Override
    public CommandWriter onRevokeRole(AuthCommand.RevokeRole revoke) {
        return kind(Kind.REVOKE_ROLE).text(revoke.user()).text(revoke.role());
    }

    @Override
    public CommandWriter onAddRole(AuthCommand.AddRole add) {
        return kind(Kind.ADD_ROLE).text(add.name());
    }

    @Override
    public CommandWriter onDeleteRole(AuthCommand.DeleteRole delete) {
        return kind(Kind.DELETE_ROLE).text(delete.role());
    }

    @Override
    public CommandWriter onGrantPermission(AuthCommand.GrantPermission grant) {
        return kind(Kind.GRANT_PERMISSION)
                .text(grant.role())
                .rawByte(grant.permission().kind().ordinal())
                .bytes(grant.permission().keys().key())
                .bytes(grant.permission().keys().end());
    }

    @Override
    public CommandWriter onRevokePermission(AuthCommand.RevokePermission revoke) {
        return kind(Kind.REVOKE_PERMISSION)
                .text(revoke.role())
                .bytes(revoke.keys().key())
                .bytes(revoke.keys().end());
    }

    @Override
    public CommandWriter onAssignToken(AuthCommand.AssignToken assign) {
        return kind(Kind.ASSIGN_TOKEN)
                .text(assign.user())
                .number(assign.authRevision())
                .text(assign.prefix());
    }
}
