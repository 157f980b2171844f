package StateStore;

# For state-agent.pl: the store of copies, the live folders, and the programs that work on them.
#
# In the store, each step becomes true by a rename, after its data is on disk:
#   copies/newest   describes the newest whole copy, which is copies/NAME
#   live            describes the live folders, unless the newest copy is their own snapshot
#   placing         exists while the live folders are partly replaced, and names those that were set aside
#   set-aside/      former contents of the live folders
#   work/           what is not whole yet
use strict;
use warnings;
use Cwd qw(getcwd);
use Exporter qw(import);
use Fcntl qw(:DEFAULT :flock);
use File::Basename qw(dirname);
use File::Path qw(make_path);
use IO::Handle;
use List::Util qw(any max sum0);
use POSIX ();

our @EXPORT_OK = qw(
  $config $store @folders $watching $MIB $NUMBER $NAME $SCRATCH $VIEWS @RSYNC attempt bind_here bytes commit enter every fail
  flush flush_tree is_complete last_change linked_to listing live names_in newest one publish read_copy read_record remove
  require_room require_size require_usable run stamp tidy view write_file write_record);
our %EXPORT_TAGS = (all => \@EXPORT_OK);

our $MIB    = 1 << 20;
our $NUMBER = qr/(?:0|[1-9][0-9]{0,17})/;
our $NAME   = qr/$NUMBER-$NUMBER-$NUMBER/;
our @RSYNC  = qw(rsync --links --perms --times --owner --group --numeric-ids --modify-window=-1 --chmod=Fug-s --no-motd);

# In the agent's own mount namespace, this is a file system in memory.
our $SCRATCH = '/dev/shm';
our $VIEWS   = "$SCRATCH/live";

my $RESERVE     = 64 * $MIB;    # ZooKeeper shares the disk, and stops when it is full.
my $ENTRIES_MAX = 100_000;

our ($config, $store, @folders);

# Whether a program is killed when the daemon's connection ends.
our $watching = 0;

# ---- Files of lines "KEY VALUE"; a key may be repeated.

sub read_record {
  my ($path) = @_;
  open my $file, '<', $path or return $!{ENOENT} ? undef : die "cannot read $path: $!\n";
  defined read($file, my $text, $MIB) or die "cannot read $path: $!\n";
  close $file;
  my %values;
  for (split /\n/, $text) { push @{ $values{$1} }, $2 if /^([a-z-]+) (.*)/ }
  return \%values;
}

sub one { my ($values, $key) = @_; return $values && $values->{$key} ? $values->{$key}[0] : '' }
sub every { my ($values, $key) = @_; return $values ? @{ $values->{$key} // [] } : () }

sub write_file {
  my ($path, $text) = @_;
  open my $file, '>', $path or die "cannot write $path: $!\n";
  print {$file} $text;
  close $file or die "cannot write $path: $!\n";
  return;
}

sub flush {
  my ($path) = @_;
  sysopen my $file, $path, O_RDONLY | O_NONBLOCK or die "cannot open $path: $!\n";
  $file->sync or die "cannot write $path: $!\n";
  return;
}

sub commit {
  my ($from, $to) = @_;
  flush($from);
  rename $from, $to or die "cannot write $to: $!\n";
  flush(dirname($to));
  return;
}

sub write_record {
  my ($path, %values) = @_;
  my $text = '';
  for my $key (sort keys %values) {
    $text .= "$key $_\n" for ref $values{$key} ? @{ $values{$key} } : $values{$key};
  }
  write_file("$store/record.new", $text);
  return commit("$store/record.new", $path);
}

sub read_copy {
  my ($path) = @_;
  my $copy = read_record($path);
  die "$path is damaged; remove it\n"
    if $copy && join(' ', map { one($copy, $_) } qw(name kind bytes entries)) !~ /^$NAME (?:final|running) $NUMBER $NUMBER\z/;
  return $copy;
}

sub newest { return read_copy("$store/copies/newest") }

sub stamp { my ($copy) = @_; return join ' ', split(/-/, one($copy, 'name')), one($copy, 'kind') }

sub live {
  my $copy = newest();
  return one($copy, 'own') ? $copy : read_copy("$store/live");
}

# ---- Programs

sub start {
  my ($errors, @command) = @_;
  my $pid = fork // die "cannot start $command[0]: $!\n";
  return $pid if $pid;
  setpgrp;
  open(STDIN, '<', '/dev/null') && open(STDOUT, '>', "$SCRATCH/output") && open(STDERR, '>&', $errors) && exec { $command[0] } @command;
  print {$errors} "cannot start $command[0]: $!; run install.sh again\n";
  close $errors;
  return POSIX::_exit(127);
}

# Returns the exit status and the error messages. The output is in $SCRATCH/output.
sub attempt {
  my @command = @_;
  pipe my $reader, my $writer or die "cannot start $command[0]: $!\n";
  my $pid = start($writer, @command);
  close $writer;
  my ($said, $watched) = ('', '');
  vec($watched, $_, 1) = 1 for fileno $reader, $watching ? fileno STDIN : ();
  while (1) {
    next if select(my $ready = $watched, undef, undef, undef) < 1;
    if ($watching && vec $ready, fileno STDIN, 1) {
      kill KILL => -$pid, $pid;
      waitpid $pid, 0;
      die "abandoned, because the connection ended\n";
    }
    last if !sysread $reader, my $more, 4096;
    $said .= $more if length $said < 65_536;
  }
  waitpid $pid, 0;
  return ($? & 127 ? 128 : $? >> 8, $said);
}

sub fail {
  my ($what, $status, $said) = @_;
  die "$what: the disk is full; free some space\n" if $said =~ /No space left on device|disk is full|quota exceeded/;
  my ($first) = $said =~ /^(?:rsync: (?:\[\w+\] )?|\@ERROR: |Error: )?(.+)/m;
  die "$what: " . ($first // "exit status $status") . "\n";
}

sub run {
  my ($what, @command) = @_;
  my ($status, $said) = attempt(@command);
  fail($what, $status, $said) if $status;
  return;
}

sub output {
  my ($end) = @_;
  open my $file, '<', "$SCRATCH/output" or die "cannot read a program's output: $!\n";
  local $/ = $end;
  my @lines;
  while (defined(my $line = <$file>)) { last if push(@lines, $line) > $ENTRIES_MAX + 1 }
  close $file;
  chomp @lines;
  return @lines;
}

sub remove {
  my @paths = @_;
  @paths = grep { lstat } @paths;
  run("cannot remove $paths[0]", qw(rm -rf --one-file-system --), @paths) if @paths;
  return;
}

# ---- Folders

sub bind_here {
  my ($target) = @_;
  make_path($target);
  return run('cannot mount ' . getcwd(), qw(mount --no-mtab --no-canonicalize --bind -o), 'nosymfollow,nodev,nosuid,noexec', '.', $target);
}

sub enter {
  my ($folder) = @_;
  chdir $folder or die "cannot open the folder $folder: $!; create it, or correct engine.state\n";
  my $real = getcwd() // '';
  die "$folder leads through a symbolic link; if $real is the engine's folder, name that in engine.state\n" if $real ne $folder;
  return;
}

sub refuse_mounts_within {
  my ($folder) = @_;
  open my $mounts, '<', '/proc/self/mounts' or die "cannot read /proc/self/mounts: $!\n";
  my ($inner) = map { m{^\S+ (\Q$folder\E/\S+)} } <$mounts>;
  close $mounts;
  die "$inner is a mount point within $folder; mount it elsewhere, and name both in engine.state\n" if $inner;
  return;
}

# Dies unless a copy could be put there. The folder itself would be created.
sub require_usable {
  my ($folder) = @_;
  enter(lstat $folder ? $folder : dirname($folder));
  return refuse_mounts_within($folder);
}

# A live folder, mounted so that the kernel follows no symbolic link in it, whatever the engine renames meanwhile. The owner of a
# database can also reach it there, which is not so below /var/lib/docker.
sub view {
  my ($folder) = @_;
  enter($folder);
  refuse_mounts_within($folder);
  bind_here("$VIEWS$folder");
  return "$VIEWS$folder";
}

# By path, which begins with "./": the files, folders and symbolic links below a folder. Sockets, pipes and devices are not state.
sub listing {
  my ($root) = @_;
  my ($status, $said) = attempt('find', $root, qw(-mindepth 1 -path), "$root/lost+found", qw(-prune -o -type), 'f,d,l',
    '-printf', '%y %i %s %n %T@ %C@ %U %G %m ./%P\0');
  my @lines = output("\0");
  die "$root has more than $ENTRIES_MAX files; keep only the engine's state in it\n" if @lines > $ENTRIES_MAX;
  fail("cannot list $root", $status, $said) if $status && ($said eq '' || any { !/No such file or directory$/ } split /\n/, $said);
  my %entries;
  for (@lines) {
    my %entry;
    @entry{qw(type inode size links modified changed user group mode path)} = split / /, $_, 10;
    $entry{size} = 0 if $entry{type} ne 'f';
    $entry{version} = join ' ', @entry{ $entry{type} eq 'd' ? qw(type user group mode) : qw(type inode size modified changed) };
    $entries{ $entry{path} } = \%entry;
  }
  return \%entries;
}

sub bytes {
  my @listings = @_;
  return sum0 map { $_->{size} } map { values %{$_} } @listings;
}

sub last_change {
  my @roots = @_;
  return max 0, map { $_->{changed} } map { values %{ listing($_) } } @roots;
}

sub is_complete {
  my ($copy, $entries) = @_;
  return bytes($entries) == one($copy, 'bytes') && keys %{$entries} == one($copy, 'entries');
}

sub mib {
  my ($bytes) = @_;
  return POSIX::ceil($bytes / $MIB);
}

# Puts a tree on disk, and returns its listing. A file with several links is there already.
sub flush_tree {
  my ($root) = @_;
  my $entries = listing($root);
  flush("$root/$_->{path}") for grep { $_->{type} eq 'd' || ($_->{type} eq 'f' && $_->{links} == 1) } values %{$entries};
  flush($root);
  return $entries;
}

sub free_bytes {
  my ($path) = @_;
  run("cannot examine $path", qw(stat --file-system --format), '%a %S', $path);
  my ($blocks, $size) = split / /, (output("\n"))[0];
  return $blocks * $size;
}

sub require_room {
  my ($path, $bytes) = @_;
  my $free = free_bytes($path);
  die "the disk of $path is full: ${\ int($free / $MIB)} MiB are free, and the engine's state needs ${\ mib($bytes)} MiB; free some space\n"
    if $free < $bytes;
  return;
}

sub require_size {
  my ($bytes) = @_;
  my $max = one($config, 'mib-max');
  die "the engine's state has ${\ mib($bytes)} MiB, and the limit is $max MiB; move logs and market data out of its folders, or raise engine.state-max-mib\n"
    if $bytes > $max * $MIB;
  return require_room($store, $bytes + $RESERVE);
}

# rsync's option that links unchanged files to those of a copy.
sub linked_to {
  my ($copy, $below) = @_;
  my $path = "$store/copies/" . one($copy, 'name') . $below;
  return $copy && -d $path ? "--link-dest=$path" : ();
}

sub names_in {
  my ($folder) = @_;
  opendir my $handle, $folder or die "cannot read $folder: $!\n";
  my @names = sort grep { /^[0-9]/ } readdir $handle;
  return @names;
}

# Makes work/copy the newest copy.
sub publish {
  my (%copy) = @_;
  commit("$store/work/copy", "$store/copies/$copy{name}");
  return write_record("$store/copies/newest", %copy);
}

# Removes what is unfinished or outdated. A copy that another node is reading is locked, and is left to a later call.
sub tidy {
  my $copy = newest();
  remove("$store/work");
  for my $name (grep { $_ ne one($copy, 'name') && $_ ne one($copy, 'previous') } names_in("$store/copies")) {
    sysopen my $lock, "$store/copies/$name", O_RDONLY or next;
    remove("$store/copies/$name") if flock $lock, LOCK_EX | LOCK_NB;
  }
  return;
}

1;
