# Runs a command, and delays each of its syncs. A filter of seccomp passes only those calls to a child of the command.
# usage: delay-syncs.pl MICROSECONDS COMMAND...
# The title of the child has the number of delayed calls and their total delay, so that it never waits for a disk.
use strict;
use warnings;
use POSIX ();
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my ($delay_us, @command) = @ARGV;
my %CALLS = (    # prctl, seccomp, fsync, fdatasync, msync
    x86_64  => [157, 317, 74, 75, 26],
    aarch64 => [167, 277, 82, 83, 227],
);
my ($PRCTL, $SECCOMP, @SYNCS) = @{ $CALLS{ (POSIX::uname())[4] } // die "only amd64 and arm64 are supported\n" };

# From linux/prctl.h, linux/filter.h and linux/seccomp.h.
my ($SET_PDEATHSIG, $SET_NO_NEW_PRIVS) = (1, 38);
my ($LOAD, $JUMP_IF_EQUAL, $RETURN, $ALLOW, $NOTIFY) = (0x20, 0x15, 0x06, 0x7fff0000, 0x7fc00000);
my ($SET_MODE_FILTER, $SPEC_ALLOW, $NEW_LISTENER, $WAIT_KILLABLE) = (1, 4, 8, 32);
my ($RECEIVE, $SEND, $CONTINUE, $NOTIFICATION_BYTES) = (0xc0502100, 0xc0182101, 1, 80);

sub install_filter {
    my @rules = (
        [$LOAD, 0, 0, 0],
        (map { [$JUMP_IF_EQUAL, @SYNCS - $_, 0, $SYNCS[$_]] } 0 .. $#SYNCS),
        [$RETURN, 0, 0, $ALLOW],
        [$RETURN, 0, 0, $NOTIFY]);
    my $code = join '', map { pack 'SCCL', @$_ } @rules;
    my $program = pack 'S x6 P', scalar @rules, $code;
    syscall($PRCTL, $SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    for my $flag ($WAIT_KILLABLE, 0) {    # before Linux 5.19, a signal makes the delay begin again
        my $descriptor = syscall($SECCOMP, $SET_MODE_FILTER, $SPEC_ALLOW | $NEW_LISTENER | $flag, $program);
        return $descriptor if $descriptor >= 0;
    }
    die "the kernel refuses a filter of seccomp: $!\n";
}

sub delay_calls {
    my ($listener) = @_;
    my ($count, $total_us, $bits) = (0, 0, '');
    my @held;    # [since, id], at most one for each thread of the command
    vec($bits, fileno $listener, 1) = 1;
    while (1) {
        my $held_us = @held ? 1e6 * (clock_gettime(CLOCK_MONOTONIC) - $held[0][0]) : 0;
        if (@held && $held_us >= $delay_us) {
            $0 = sprintf 'delay-syncs %d %d', ++$count, $total_us += $held_us;
            my $reply = pack 'a8 q l L', (shift @held)->[1], 0, 0, $CONTINUE;
            ioctl($listener, $SEND, $reply) or $!{ENOENT} or die "a delayed sync cannot continue: $!\n";
        } elsif (select(my $ready = $bits, undef, undef, @held ? ($delay_us - $held_us) / 1e6 : undef) > 0) {
            my $call = "\0" x $NOTIFICATION_BYTES;
            ioctl($listener, $RECEIVE, $call) and push @held, [clock_gettime(CLOCK_MONOTONIC), substr $call, 0, 8];
        }
    }
}

open(my $listener, '+<&=', install_filter()) or die "cannot use the filter: $!\n";
my $parent = $$;
if (fork() // die "cannot start a process: $!\n") {
    exec { $command[0] } @command or die "cannot run $command[0]: $!\n";
}
@SIG{qw(INT TERM)} = ('IGNORE') x 2;    # a member still syncs while it stops
syscall($PRCTL, $SET_PDEATHSIG, POSIX::SIGKILL, 0, 0, 0);
delay_calls($listener) if getppid() == $parent;
