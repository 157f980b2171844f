#!/usr/bin/perl
# Copies the state of a gateway's engine for understudyd, which may not read it. Run by understudy-state-GATEWAY@.service, one
# connection each: reads one line, answers, and exits. Folders and nodes come from root's file, never from the request.
#
#   state-agent.pl FILE
#     observe                        changes nothing
#     snapshot EPOCH TIME [final]    makes the newest copy of the live folders; TIME is now, in milliseconds since 1970
#     pull NODE                      fetches the newest copy of that node
#     place EPOCH SEQUENCE TIME      sets the live folders aside, and puts the newest copy, which must be that one, in their place
#   state-agent.pl --serve RSYNCD-FILE FILE...      answers one call of another node's rsync
#   state-agent.pl --check FILE                     prints the doctor's findings: kind, subject, sentence and remedy, separated by tabs
#
# The answer says what is on disk afterwards. A STAMP is EPOCH SEQUENCE TIME final|running.
#     seen           unless the store cannot be read; the next three lines are then left out too
#     live STAMP     unless the live folders have none, or are partly replaced
#     empty          if they hold no file, or are partly replaced
#     copy STAMP     if the newest copy was pulled
#     end            or "error: SENTENCE"
# A snapshot or a pull is abandoned when the connection ends.
use strict;
use warnings;
use Cwd qw(getcwd);
use Fcntl qw(:DEFAULT :flock);
use File::Basename qw(dirname);
use File::Path qw(make_path);
use List::Util qw(any);
use lib dirname(__FILE__);
use StateStore qw(:all);
use StateSnapshot;
use StatePlacing;

# ---- Pulling

sub pull {
  my ($node) = @_;
  my (undef, $url, $password) = map { split / / } grep { /^\Q$node\E / } every($config, 'node');
  die "$node is not another node in this host's bundle; install the newest bundle\n" if !$url;
  my @fetch = (@RSYNC, qw(--contimeout=5 --timeout=20), "--password-file=$password");
  my $what  = "rsync from $node failed";
  run($what, @fetch, '--ignore-missing-args', "--max-size=$MIB", "$url/newest", "$SCRATCH/");
  my ($copy, $base) = (read_copy("$SCRATCH/newest"), newest());
  die "$what: it has no snapshot\n" if !$copy;
  if (one($copy, 'name') ne one($base, 'name')) {
    require_size(one($copy, 'bytes'));
    run($what, @fetch, '--recursive', linked_to($base, ''), one($copy, 'kind') eq 'final' ? '--checksum' : (),
      "$url/" . one($copy, 'name') . '/', "$store/work/copy/");
    die "$what: a part of the copy is missing there\n" if !is_complete($copy, flush_tree("$store/work/copy"));
    write_record("$store/live", %{$base}) if one($base, 'own');
    remove("$store/copies/" . one($copy, 'name'));
    publish(%{$copy}, name => one($copy, 'name'), own => 0, previous => '', quiet => []);
  }
  # What would fail at a takeover is reported now.
  for my $folder (every($copy, 'folder')) {
    die "$node also copies $folder; install the bundles of the same cluster.yaml on both nodes\n" if !any { $_ eq $folder } @folders;
    require_usable($folder);
  }
  return;
}

# Until rsync ends, it inherits a lock on the copies that its caller may have read about.
sub serve {
  my ($rsyncd, @files) = @_;
  my @locks;
  local $^F = 1024;
  for my $copies (map { one(read_record($_), 'store') . '/copies' } @files) {
    my $copy = read_record("$copies/newest");
    for my $name (grep { /^$NAME\z/ } one($copy, 'name'), one($copy, 'previous')) {
      sysopen my $lock, "$copies/$name", O_RDONLY or next;
      push @locks, $lock if flock $lock, LOCK_SH;
    }
  }
  exec 'rsync', '--daemon', "--config=$rsyncd" or die "cannot start rsync: $!\n";
}

# ---- The doctor

sub check {
  die "Permission denied\n" if $> != 0;
  my $finding = sub { my @fields = @_; print join("\t", map { tr/\0-\37/?/r } @fields), "\n" };
  for my $program (qw(rsync sqlite3)) {
    $finding->('unusable', $program, 'It is not installed.', "sudo apt-get install $program") if !-x "/usr/bin/$program";
  }
  for my $folder (@folders) {
    my ($sentence, $remedy) = eval { require_usable($folder); 1 } ? () : $@ =~ /^(.*); (.*)/s;
    $finding->($sentence ? ('unusable', $folder, "\u$sentence.", $remedy =~ s/\n\z//r) : ('sound', $folder, 'It can take the engine\'s state.', ''));
  }
  $finding->('unusable', $store, "The engine's folders are partly replaced.", 'understudy status; the node finishes this when it leads')
    if -e "$store/placing";
  my $kept     = StatePlacing::kept('uncopied');
  my $uncopied = -d "$store/set-aside" ? grep { /-uncopied\z/ } names_in("$store/set-aside") : 0;
  $finding->($uncopied < $kept ? 'aside' : 'crowded', "$store/set-aside",
    "Folders with state that never reached another node: $uncopied; the newest $kept are kept.",
    "sudo ls $store/set-aside; take what you need, then remove them") if $uncopied;
  return;
}

# ---- Requests

sub holds_files {
  my @present = grep { -d } @folders or return 0;
  open my $find, '-|', 'find', @present, qw(-name lost+found -prune -o ! -type d -print -quit) or die "cannot start find: $!\n";
  my $first = <$find>;
  close $find;
  return defined $first;
}

sub observation {
  my ($live, $copy) = (live(), newest());
  my $lines = -e "$store/placing" ? "empty\n" : $live ? 'live ' . stamp($live) . "\n" : '';
  $lines .= "empty\n" if $lines ne "empty\n" && !holds_files();
  return $lines . ($copy && !one($copy, 'own') ? 'copy ' . stamp($copy) . "\n" : '');
}

# File names are the engine's, and may contain anything.
sub sentence {
  my ($failure) = @_;
  return "the disk of $store is full; free some space" if $failure =~ /No space left on device/;
  return substr $failure =~ s/\Q$VIEWS\E//gr =~ s/(?: at \S+ line [0-9]+\.)?\n\z//r =~ tr/\0-\37\177/?/r, 0, 500;
}

sub read_request {
  local $SIG{ALRM} = sub { die "received no complete line within 5 s\n" };
  alarm 5;
  my $line = '';
  while ($line !~ /\n/) {
    die "received no complete line\n" if length $line > 128 || !sysread STDIN, $line, 1, length $line;
  }
  alarm 0;
  chomp $line;
  return $line;
}

# One change at a time. A copy contains the engine's symbolic links, so the store follows none either.
sub change {
  my ($action) = @_;
  make_path(dirname($store));
  make_path($store, "$store/copies", "$store/set-aside", { mode => oct 700 });
  sysopen my $lock, $store, O_RDONLY or die "cannot open $store: $!\n";
  local $SIG{ALRM} = sub { die "an earlier request about the engine's state has not ended within 30 s\n" };
  alarm 30;
  flock $lock, LOCK_EX or die "cannot lock $store: $!\n";
  alarm 0;
  system(qw(mount --no-mtab -t tmpfs -o), 'mode=0755,size=128m', 'scratch', $SCRATCH) == 0 or die "cannot mount $SCRATCH\n";
  chdir $store or die "cannot open $store: $!\n";
  $store = getcwd();
  bind_here($store);
  my $done = eval {
    tidy();
    make_path("$store/work");
    $action->();
    1;
  };
  my $failure = $@;
  $watching = 0;
  tidy();
  return $done || die $failure;
}

sub configure {
  my ($file) = @_;
  $config = read_record($file) or die "$file is missing; run install.sh again\n";
  ($store, @folders) = (one($config, 'store'), every($config, 'folder'));
  return;
}

# A change needs mounts that no other process sees, so the agent starts itself again with the request.
sub obey {
  my ($file, $inside) = @_;
  configure($file);
  my $request = $inside // read_request();
  return if $request eq 'observe';
  die "unknown request '$request' (expected: observe, snapshot EPOCH TIME [final], pull NODE or place EPOCH SEQUENCE TIME)\n"
    if $request !~ /^(?:snapshot $NUMBER $NUMBER(?: final)?|pull [a-z0-9-]+|place $NUMBER $NUMBER $NUMBER)\z/;
  if (!defined $inside) {
    exec 'unshare', '--mount', $^X, $0, '--inside', $file, $request or die "cannot start unshare: $!\n";
  }
  my ($verb, @values) = split / /, $request;
  my %verbs = (snapshot => \&StateSnapshot::snapshot, pull => \&pull, place => \&StatePlacing::place);
  change(sub { $watching = $verb ne 'place' && -S STDIN; $verbs{$verb}->(@values) });
  return;
}

$ENV{PATH}   = '/usr/sbin:/usr/bin:/sbin:/bin';
$ENV{LC_ALL} = 'C';
umask oct 22;
my $mode = @ARGV && $ARGV[0] =~ /^--/ ? shift : '';
serve(@ARGV) if $mode eq '--serve' && @ARGV > 1;
die "usage: state-agent.pl FILE, --check FILE, or --serve RSYNCD-FILE FILE...\n" if "$mode ${\ scalar @ARGV}" !~ /^(?:(?:--check)? 1|--inside 2)\z/;
if ($mode eq '--check') {
  configure(@ARGV);
  check();
  exit;
}
my $failure = eval { obey(@ARGV); 1 } ? '' : $@;
my $seen    = $store ? eval { observation() } : '';
$failure ||= $@ if !defined $seen;
print defined $seen && $store ? "seen\n$seen" : '', $failure ? 'error: ' . sentence($failure) . "\n" : "end\n";
