#!/usr/bin/perl
# Plays systemd for a socket with Accept=no, and its service with Restart=on-failure. It follows systemd.socket(5)
# and systemd.service(5): after the main process, it ends the unit's other processes, and then runs ExecStopPost. A session stands for the
# control group.
#
#   socket-unit.pl SOCKET EXEC-START EXEC-STOP-POST
#
# It prints "listening", and then "started PID" and "ended" for each run. It kills the service when its own input ends.
use strict;
use warnings;
use IO::Socket::UNIX;
use POSIX qw(dup2 setsid WNOHANG);

my ($path, $start, $stop_post) = @ARGV;
my $FIRST_PASSED = 3;
my $POLL_SECONDS = 0.02;
STDOUT->autoflush(1);
unlink $path;
my $socket = IO::Socket::UNIX->new(Local => $path, Listen => 64) or die "cannot listen on $path: $!\n";

sub is_readable {
  my ($seconds, @handles) = @_;
  my $bits = '';
  vec($bits, fileno $_, 1) = 1 for @handles;
  return select($bits, undef, undef, $seconds) > 0;
}

sub launch {
  my ($command, $invocation, $listens) = @_;
  my $pid = fork // die "cannot fork: $!\n";
  return $pid if $pid;
  setsid();
  local $ENV{INVOCATION_ID} = $invocation;
  local $ENV{LISTEN_FDS} = $listens;
  # Through the input, because a copy onto itself would still be closed at the exec.
  if ($listens) { dup2(fileno $socket, 0) and dup2(0, $FIRST_PASSED) or die "cannot pass the socket: $!\n" }
  open STDIN, '<', '/dev/null' or die "cannot open the input: $!\n";
  open STDOUT, '>&', \*STDERR or die "cannot open the output: $!\n";
  exec split ' ', $command or die "cannot run $command: $!\n";
}

sub lives_in {
  my ($pid, $session) = @_;
  open my $stat, '<', "/proc/$pid/stat" or return 0;
  my $line = <$stat> // '';
  close $stat;
  return $line =~ /.*\) [^Z] \d+ \d+ $session /s;
}

sub end_session {
  my ($session) = @_;
  while (my @remaining = grep { lives_in($_, $session) } map { m{(\d+)$} } glob '/proc/[0-9]*') {
    kill 'KILL', @remaining;
    is_readable($POLL_SECONDS);
  }
  return;
}

# Returns the status of that process, which is killed if the input ends.
sub await_unit {
  my ($pid) = @_;
  until (waitpid $pid, WNOHANG) {
    kill 'KILL', $pid if is_readable($POLL_SECONDS, \*STDIN);
  }
  my $status = $?;
  end_session($pid);
  return $status;
}

print "listening\n";
my ($runs, $failed) = (0, 0);
while (($failed || is_readable(undef, $socket, \*STDIN)) && !is_readable($failed ? 0.1 : 0, \*STDIN)) {
  my $invocation = sprintf '%016x%016x', $$, ++$runs;
  my $pid = launch($start, $invocation, 1);
  print "started $pid\n";
  $failed = await_unit($pid) != 0;
  await_unit(launch($stop_post, $invocation, 0)) unless is_readable(0, \*STDIN);
  print "ended\n";
}
unlink $path;
