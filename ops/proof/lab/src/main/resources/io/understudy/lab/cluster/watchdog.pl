#!/usr/bin/perl
# watchdog.pl SOCKET MILLISECONDS COMMAND...: becomes the command, and leaves a process beside it that plays systemd's watchdog.
# That process stands still with its host. After a pause it acts before it reads, which is the worst order that systemd may choose.
use strict;
use warnings;
use Socket qw(AF_UNIX SOCK_DGRAM pack_sockaddr_un);
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my ($path, $milliseconds, @command) = @ARGV;
my $daemon = $$;

sub watch {
  my ($socket) = @_;
  my $due;
  while (kill 0, $daemon) {
    vec(my $readable = '', fileno $socket, 1) = 1;
    my $arrived = select $readable, undef, undef, 0.1;
    my $now = clock_gettime(CLOCK_MONOTONIC);
    if (defined $due && $now > $due) {
      print {*STDERR} "Watchdog timeout (limit $milliseconds ms)\n";
      kill 'KILL', $daemon;
      return;
    }
    next if $arrived < 1;
    recv $socket, my $said, 4096, 0;
    undef $due if $said eq 'STOPPING=1';
    $due = $now + $milliseconds / 1000 if $said eq 'READY=1' || (defined $due && $said eq 'WATCHDOG=1');
  }
  return;
}

unlink $path;
socket my $socket, AF_UNIX, SOCK_DGRAM, 0 or die "Cannot make a socket: $!\n";
bind $socket, pack_sockaddr_un($path) or die "Cannot listen at $path: $!\n";
# The second fork keeps the watcher from being the daemon's child.
my $child = fork // die "Cannot fork: $!\n";
if (!$child) {
  watch($socket) if !(fork // die "Cannot fork: $!\n");
  exit;
}
waitpid $child, 0;
@ENV{qw(NOTIFY_SOCKET WATCHDOG_USEC WATCHDOG_PID)} = ($path, $milliseconds * 1000, $daemon);
exec { $command[0] } @command or die "Cannot run $command[0]: $!\n";
