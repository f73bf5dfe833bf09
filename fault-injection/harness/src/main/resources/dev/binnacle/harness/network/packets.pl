# Delays, duplicates, corrupts and reorders the packets in queues of iptables (NFQUEUE), or turns them into resets.
# usage: packets.pl MARK QUEUE...
#   each QUEUE is number:delayMs:jitterMs:bytesPerSecond:duplicated:corrupted:reordered:reset:youthMs
#   If reset is not 0, data resets its connection; in the youth of a connection, only with that probability.
# Implements the netlink protocol of linux/netfilter/nfnetlink_queue.h, so that only perl must be installed.
use strict;
use warnings;
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my ($SUBSYSTEM, $PACKET, $VERDICT, $CONFIG) = (3, 0, 1, 2);
my ($DROP, $ACCEPT, $REPEAT) = (0, 1, 4);
my ($SYN, $RST, $ACK) = (2, 4, 16);
my ($HELD_MAX, $LATE_MAX_S) = (20000, 2);
my ($mark, @queues) = @ARGV;
my %options;
for (@queues) {
    my ($queue, @rest) = split /:/;
    $options{$queue} = { next => 0 };
    @{ $options{$queue} }{qw(delay jitter rate duplicated corrupted reordered reset youth)} = @rest;
}

socket(my $kernel, 16, 3, 12) or die "no netlink socket: $!\n";
setsockopt($kernel, 1, 33, pack('i', 8 << 20));
socket(my $raw, 2, 3, 255) or die "no raw socket: $!\n";
setsockopt($raw, 1, 36, pack('i', $mark)) or die "no mark: $!\n";

sub attribute {
    my ($type, $data) = @_;
    my $length = 4 + length $data;
    return pack('SS', $length, $type) . $data . ("\0" x (-$length & 3));
}

sub send_message {
    my ($type, $flags, $queue, $body) = @_;
    my $payload = pack('CCn', 0, 0, $queue) . $body;
    send($kernel, pack('LSSLL', 16 + length $payload, ($SUBSYSTEM << 8) | $type, $flags, 0, 0) . $payload, 0)
        or die "cannot send to the kernel: $!\n";
}

sub configure {
    my ($queue, $body) = @_;
    send_message($CONFIG, 5, $queue, $body);
    recv($kernel, my $response, 65536, 0) // die "no response from the kernel: $!\n";
    my $error = unpack('x16 l', $response);
    die "queue $queue: error $error\n" if $error;
}

for my $queue (keys %options) {
    configure($queue, attribute(1, pack('CCn', 1, 0, 2)));
    configure($queue, attribute(2, pack('NC', 0xffff, 2)));
    configure($queue, attribute(3, pack('N', $HELD_MAX)));
}

sub checksum {
    my $sum = unpack('%32n*', length($_[0]) & 1 ? $_[0] . "\0" : $_[0]);
    $sum = ($sum & 0xffff) + ($sum >> 16) while $sum >> 16;
    return ~$sum & 0xffff;
}

# Flips a bit of the payload and corrects the TCP checksum, so that the receiving program gets the changed data.
sub corrupt {
    my ($packet) = @_;
    my $header = (ord($packet) & 15) * 4;
    my $protocol = ord substr $packet, 9, 1;
    return $packet unless $protocol == 6;
    my $body = $header + (ord(substr $packet, $header + 12, 1) >> 4) * 4;
    return $packet unless $body < length $packet;
    my $at = $body + int rand(length($packet) - $body);
    substr($packet, $at, 1) = chr(ord(substr $packet, $at, 1) ^ (1 << int rand 8));
    return with_tcp_checksum($packet);
}

sub with_tcp_checksum {
    my ($packet) = @_;
    my $header = (ord($packet) & 15) * 4;
    substr($packet, $header + 16, 2) = "\0\0";
    my $pseudo = substr($packet, 12, 8) . pack('CCn', 0, 6, length($packet) - $header);
    substr($packet, $header + 16, 2) = pack('n', checksum($pseudo . substr $packet, $header));
    return $packet;
}

my %resets_from;    # by the ports of a connection: from when on its data resets it

# Returns the reset that takes the place of a TCP packet, or nothing if the packet is to pass. Only the receiver gets
# it. The sender repeats its data, which then passes, and gets its reset from the receiver's kernel.
sub reset_for {
    my ($queue_options, $now, $packet) = @_;
    my $header = (ord($packet) & 15) * 4;
    my ($from, $to, $offset, $flags) = unpack 'nnx8CC', substr $packet, $header;
    my $ports = join ':', sort $from, $to;
    my $body = $header + ($offset >> 4) * 4;
    %resets_from = () if keys %resets_from > $HELD_MAX;
    $resets_from{$ports} = $now + (rand() < $queue_options->{reset} ? 0 : $queue_options->{youth} / 1000) if $flags & $SYN;
    return if $body >= length $packet || $now < ($resets_from{$ports} // 0);
    $resets_from{$ports} = 9**9**9;
    $packet = substr $packet, 0, $body;
    substr($packet, $header + 13, 1) = chr($RST | $ACK);
    substr($packet, 2, 2) = pack('n', $body);
    substr($packet, 10, 2) = "\0\0";
    substr($packet, 10, 2) = pack('n', checksum(substr $packet, 0, $header));
    return with_tcp_checksum($packet);
}

my @held;    # [due, queue, id, packet or undef if unchanged], sorted by due

sub hold {
    my ($due, @rest) = @_;
    my ($low, $high) = (0, scalar @held);
    while ($low < $high) {
        my $middle = int(($low + $high) / 2);
        if ($held[$middle][0] <= $due) { $low = $middle + 1 } else { $high = $middle }
    }
    splice @held, $low, 0, [$due, @rest];
}

sub verdict {
    my ($queue, $id, $verdict, $packet) = @_;
    send_message($VERDICT, 1, $queue,
              attribute(2, pack('NN', $verdict, $id))
            . ($verdict == $REPEAT ? attribute(3, pack('N', $mark)) : '')
            . (defined $packet ? attribute(10, $packet) : ''));
}

sub handle {
    my ($queue, $id, $packet) = @_;
    my $queue_options = $options{$queue};
    my $now = clock_gettime(CLOCK_MONOTONIC);
    if ($queue_options->{reset} > 0) {
        my $reset = reset_for($queue_options, $now, $packet);
        return verdict($queue, $id, defined $reset ? $REPEAT : $ACCEPT, $reset);
    }
    my $due = $now + ($queue_options->{delay} + (rand(2) - 1) * $queue_options->{jitter}) / 1000;
    if ($queue_options->{rate}) {
        $queue_options->{next} = $now if $queue_options->{next} < $now;
        $queue_options->{next} += length($packet) / $queue_options->{rate};
        return verdict($queue, $id, $DROP) if $queue_options->{next} - $now > $LATE_MAX_S;
        $due = $queue_options->{next};
    }
    $due = $now if rand() < $queue_options->{reordered};
    if (rand() < $queue_options->{duplicated}) {
        send($raw, $packet, 0, pack('SnA4x8', 2, 0, substr $packet, 16, 4));
    }
    hold($due, $queue, $id, rand() < $queue_options->{corrupted} ? corrupt($packet) : undef);
}

sub receive {
    recv($kernel, my $buffer, 1 << 17, 0) // return;
    while (length $buffer >= 16) {
        my ($length, $type) = unpack 'LS', $buffer;
        last if $length < 16;
        if ($type == (($SUBSYSTEM << 8) | $PACKET)) {
            my $queue = unpack 'x18 n', $buffer;
            my ($at, $id, $packet) = (20);
            while ($at + 4 <= $length) {
                my ($size, $kind) = unpack 'SS', substr $buffer, $at, 4;
                last if $size < 4;
                my $data = substr $buffer, $at + 4, $size - 4;
                if ($kind == 1) { $id = unpack 'N', $data }
                if ($kind == 10) { $packet = $data }
                $at += ($size + 3) & ~3;
            }
            handle($queue, $id, $packet) if defined $id && defined $packet;
        }
        substr($buffer, 0, ($length + 3) & ~3) = '';    # the last message has no padding
    }
}

$| = 1;
print "ready\n";
# Nobody reads the pipe from here on. If warnings filled it, this program would block and pass no more packets.
open STDERR, '>', '/dev/null' or die "cannot open /dev/null: $!\n";
my $bits = '';
vec($bits, fileno $_, 1) = 1 for $kernel, *STDIN;
while (1) {
    my $now = clock_gettime(CLOCK_MONOTONIC);
    while (@held && $held[0][0] <= $now) {
        my (undef, $queue, $id, $packet) = @{ shift @held };
        verdict($queue, $id, $ACCEPT, $packet);
    }
    my $wait = @held ? $held[0][0] - $now : 0.2;
    next unless select(my $ready = $bits, undef, undef, $wait > 0 ? $wait : 0) > 0;
    exit if vec($ready, fileno STDIN, 1);    # the pipe is closed, so the campaign has ended
    receive();
}
