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
#
# In the store, each step becomes true by a rename, after its data is on disk:
#   copies/newest   describes the newest whole copy, which is copies/NAME
#   live            describes the live folders, unless the newest copy is their own snapshot
#   placing         exists while the live folders are partly replaced
#   set-aside/      former contents of the live folders
#   work/           what is not whole yet
use strict;
use warnings;
use Cwd qw(getcwd);
use Fcntl qw(:DEFAULT :flock :mode);
use File::Basename qw(basename dirname);
use File::Path qw(make_path);
use IO::Handle;
use List::Util qw(any max sum0);
use POSIX qw(strftime);

my $MIB         = 1 << 20;
my $RESERVE     = 64 * $MIB;    # ZooKeeper shares the disk, and stops when it is full.
my $ENTRIES_MAX = 100_000;
my $OWNERS_MAX  = 100;
my $ROUNDS      = 4;
my $QUIET       = 60;           # Seconds after which a database's last write is certainly committed.
my %KEPT        = (copied => 2, uncopied => 10);
my $NUMBER      = qr/(?:0|[1-9][0-9]{0,17})/;
my $NAME        = qr/$NUMBER-$NUMBER-$NUMBER/;

# In the agent's own mount namespace, this is a file system in memory.
my $SCRATCH = '/dev/shm';
my $VIEWS   = "$SCRATCH/live";
my @RSYNC   = qw(rsync --links --perms --times --owner --group --numeric-ids --modify-window=-1 --chmod=Fug-s --no-motd);

my ($config, $store, @folders);
my $watching = 0;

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
  my @paths = grep { lstat } @_;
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

sub mib { my ($bytes) = @_; return POSIX::ceil($bytes / $MIB) }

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

# ---- Snapshots

sub is_database {
  my ($root, $entry) = @_;
  return 0 if $entry->{size} == 0 || $entry->{size} % 512;
  sysopen my $file, "$root/$entry->{path}", O_RDONLY | O_NONBLOCK or return 0;
  my $start = '';
  sysread $file, $start, 16;
  return $start eq "SQLite format 3\0";
}

# SQLite runs as the database's owner, so the -wal and -shm files that it creates are the engine's. Without the transaction, each
# write of the engine would restart the backup. Returns false if the database is gone.
sub back_up {
  my ($root, $entry, $target) = @_;
  my ($path, $out) = ("$root/$entry->{path}" =~ s{/\./}{/}r, "$store/work/out");
  my $uri = $path =~ s{([^\w/.-])}{sprintf '%%%02X', ord $1}ger;
  chown $entry->{user}, 0, $out or die "cannot write $out: $!\n";
  my ($status, $said) = attempt(
    'setpriv', "--reuid=$entry->{user}", "--regid=$entry->{group}", '--groups=' . ((lstat dirname($path))[5] // $entry->{group}),
    '--bounding-set=-all,+dac_override', '--no-new-privs',
    qw(sqlite3 -init /dev/null -batch -bail), "file:$uri?mode=rw", '.timeout 3000', 'BEGIN; SELECT count(*) FROM sqlite_master',
    ".backup $SCRATCH/out/backup");
  chown 0, 0, $out or die "cannot write $out: $!\n";
  if ($status) {
    remove("$out/backup", "$out/backup-journal");
    return 0 if !lstat $path;
    die "the database $path is locked; let the engine use WAL mode without an exclusive lock\n" if $said =~ /is locked/;
    die "the database $path is damaged; repair it, or move it out of the folder\n" if $said =~ /malformed|not a database/;
    fail("cannot back up the database $path", $status, $said);
  }
  my $made = lstat("$out/backup") && -f _ && rename "$out/backup", $target;
  die "cannot back up the database $path: $!\n" if !$made;
  chown $entry->{user}, $entry->{group}, $target and chmod oct($entry->{mode}) & oct(777), $target or die "cannot write $target: $!\n";
  return 1;
}

# What identifies the contents of a database, if it has been quiet. A recent write may have been committed since without a trace.
sub quiet_version {
  my ($folder, $entries, $path) = @_;
  my @files = grep { $_ && $_->{size} } @{$entries}{ $path, "$path-wal", "$path-journal" };
  return '' if any { $_->{modified} > time - $QUIET } @files;
  return join ' ', unpack('H*', "$folder/$path"), map { @{$_}{qw(inode size modified user group mode)} } @files;
}

sub copy_database {
  my ($snapshot, $folder, $entries, $path) = @_;
  my $target  = "$store/work/copy$folder/$path";
  my $version = quiet_version($folder, $entries, $path);
  my $linked  = $snapshot->{reusable}{$version} && link "$store/copies/$snapshot->{previous}$folder/$path", $target;
  push @{ $snapshot->{quiet} }, $version if ($linked || back_up("$VIEWS$folder", $entries->{$path}, $target)) && $version;
  return;
}

sub copy_files {
  my ($folder, $paths, @options) = @_;
  write_file("$SCRATCH/paths", join '', map { "$_\0" } @{$paths});
  my ($status, $said) = attempt(@RSYNC, @options, qw(--from0 --ignore-missing-args --force), "--files-from=$SCRATCH/paths",
    "$VIEWS$folder/", "$store/work/copy$folder/");
  # With 24, a file has vanished. The next listing shows that.
  fail("cannot copy $folder", $status, $said) if $status && $status != 24;
  return;
}

# Whether a file that never rests was copied as it once was: it is replaced by renaming, or only appended to.
sub is_whole {
  my ($folder, $before, $after) = @_;
  return 1 if $before->{type} ne 'f' || $before->{inode} != $after->{inode};
  my $copy = "$store/work/copy$folder/$before->{path}";
  my $size = -s $copy;
  return $size && $after->{size} > $before->{size} && !(attempt('cmp', "--bytes=$size", $copy, "$VIEWS$folder/$before->{path}"))[0];
}

# A file is copied again until it was the same before and after its copy.
sub copy_folder {
  my ($snapshot, $folder, $entries) = @_;
  my ($root, $target) = ("$VIEWS$folder", "$store/work/copy$folder");
  my (%settled, %databases);
  make_path($target);
  for my $round (1 .. $ROUNDS) {
    my @open = grep { ($settled{$_} // '') ne $entries->{$_}{type} } sort keys %{$entries};
    $databases{$_} = 1 for grep { is_database($root, $entries->{$_}) } @open;
    @open = grep { !(/^(.*)-(?:wal|shm|journal)\z/s && $databases{$1}) } @open;
    last if !@open && $round > 1;
    # rsync would change the mode of a file that earlier copies share.
    unlink map { "$target/$_" } @open;
    # A journal that was copied while its database was still empty would undo the backup.
    unlink map { ("$target/$_-wal", "$target/$_-shm", "$target/$_-journal") } keys %databases;
    copy_files($folder, [ grep { !$databases{$_} } @open ], $round == 1 ? (linked_to($snapshot->{base}, $folder), @{ $snapshot->{options} }) : ());
    copy_database($snapshot, $folder, $entries, $_) for grep { $databases{$_} } @open;
    my $after = listing($root);
    for my $path (grep { $after->{$_} } @open) {
      if (lstat "$target/$path" and ($databases{$path} || $entries->{$path}{version} eq $after->{$path}{version})) {
        $settled{$path} = $entries->{$path}{type};
      }
      elsif ($round == $ROUNDS && !is_whole($folder, $entries->{$path}, $after->{$path})) {
        die "$root/${\ substr $path, 2} is rewritten faster than it can be copied; let the engine write a new file and rename it, or move it out of the folder\n";
      }
    }
    for my $path (grep { !$after->{$_} } keys %{$entries}) {
      unlink "$target/$path" or remove("$target/$path");
      delete $settled{$path};
      delete $databases{$path};
    }
    $entries = $after;
  }
  my ($mode, $user, $group) = (stat $root)[ 2, 4, 5 ];
  chown $user, $group, $target and chmod S_IMODE($mode), $target or die "cannot write $target: $!\n";
  return;
}

# The names behind the ids in a tree, as "ID NAME". Ids of containers mean the same on each host, whatever their names there.
sub owners {
  my ($entries, $kind) = @_;
  return [] if one($config, 'owners') ne 'names';
  my %names = map { $_->{$kind} => 1 } values %{$entries};
  die "the engine's state belongs to more than $OWNERS_MAX ${kind}s; keep only the engine's files in its folders\n" if keys %names > $OWNERS_MAX;
  $names{$_} = $kind eq 'user' ? getpwuid $_ : getgrgid $_ for keys %names;
  return [ map { "$_ $names{$_}" } grep { defined $names{$_} } sort keys %names ];
}

# Its files fit together only while the server is shut down.
sub refuse_postgresql {
  my ($folder, $entries) = @_;
  my ($data) = grep { $entries->{"./${_}PG_VERSION"} } map { m{^\./(.*/|)postmaster\.pid\z}s } keys %{$entries};
  die "$folder/$data holds a running PostgreSQL, which cannot be copied as files; keep the database outside engine.state\n" if defined $data;
  return;
}

sub snapshot {
  my ($epoch, $time, $final) = @_;
  die "the engine's folders are partly replaced, so they are not copied\n" if -e "$store/placing";
  my ($live, $base) = (live(), newest());
  my $sequence = 1 + max 0, map { one($_, 'name') =~ /^$epoch-([0-9]+)/ } $live, $base;
  # An engine may create its folder when it first runs. One that has disappeared is an error.
  my %had     = map { $_ => 1 } every($live, 'folder');
  my @present = grep { $had{$_} || lstat } @folders;
  my %entries = map { $_ => listing(view($_)) } @present;
  refuse_postgresql($_, $entries{$_}) for @present;
  require_size(bytes(values %entries));
  make_path("$store/work/out", "$store/work/copy", { mode => oct 700 });
  enter("$store/work/out");
  bind_here("$SCRATCH/out");
  # The last snapshot trusts no time stamp: a write through a memory map may leave none.
  my %reusable = map { $_ => 1 } $final ? () : every($base, 'quiet');
  my $snapshot = { base => $base, previous => one($base, 'name'), reusable => \%reusable, quiet => [], options => [ $final ? '--checksum' : () ] };
  copy_folder($snapshot, $_, $entries{$_}) for @present;
  my $copied = flush_tree("$store/work/copy");
  return publish(
    name     => "$epoch-$sequence-$time",
    kind     => $final ? 'final' : 'running',
    own      => 1,
    bytes    => bytes($copied),
    entries  => scalar keys %{$copied},
    folder   => \@present,
    user     => owners($copied, 'user'),
    group    => owners($copied, 'group'),
    previous => $snapshot->{previous},
    quiet    => [ splice @{ $snapshot->{quiet} }, 0, 100 ],
    origin   => one($live, 'origin'),
    resting  => $final ? last_change(map { "$VIEWS$_" } @present) : '');
}

# ---- Pulling

sub pull {
  my ($node) = @_;
  my (undef, $url, $password) = map { split / / } grep { /^\Q$node\E / } every($config, 'node');
  die "$node is no other node in this host's bundle; install the newest bundle\n" if !$url;
  my @fetch = (@RSYNC, qw(--contimeout=5 --timeout=20), "--password-file=$password");
  my $what  = "cannot copy the engine's state from $node";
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

# ---- Putting a copy in place

# Copies the live folders to work/aside, and returns the name under which they are to be kept.
sub prepare_aside {
  my ($copy, @replaced) = @_;
  return if !any { %{ listing("$VIEWS$_") } } @replaced;
  for my $folder (@replaced) {
    make_path("$store/work/aside$folder");
    run("cannot set $folder aside", @RSYNC, qw(--recursive --checksum --exclude=/lost+found), linked_to($copy, $folder),
      "$VIEWS$folder/", "$store/work/aside$folder/");
  }
  flush_tree("$store/work/aside");
  # Copied: the new state has grown from the last snapshot of these folders, and they have not changed since.
  my $live   = live();
  my $copied = one($live, 'resting') && one($live, 'name') eq one($copy, 'origin') && last_change(map { "$VIEWS$_" } @replaced) <= one($live, 'resting');
  my ($last) = map { /^([0-9]+)/ } reverse names_in("$store/set-aside");
  return sprintf '%06d-%s-epoch-%d-%s', ($last // 0) + 1, strftime('%Y%m%dT%H%M%SZ', gmtime), one($live, 'name') =~ s/-.*//r || 0,
    $copied ? 'copied' : 'uncopied';
}

# A replacement that is refused sets nothing aside, or its repetitions would push older state out.
sub begin_placing {
  my ($copy, @replaced) = @_;
  my $aside = prepare_aside($copy, @replaced);
  for my $folder (@replaced) {
    my $new = listing("$store/copies/" . one($copy, 'name') . $folder);
    # rsync writes one file at a time beside the old one.
    require_room("$VIEWS$folder", max(0, bytes($new) - bytes(listing("$VIEWS$folder"))) + max 0, map { $_->{size} } values %{$new});
  }
  commit("$store/work/aside", "$store/set-aside/$aside") if $aside;
  write_record("$store/placing", copy => one($copy, 'name'));
  return if !$aside;
  my $kind = $aside =~ s/.*-//r;
  print STDERR $kind eq 'copied' ? '<5>' : '<4>', "Set the engine's former state aside folder=$store/set-aside/$aside\n";
  return drop_oldest($kind);
}

sub drop_oldest {
  my ($kind) = @_;
  my @names = reverse grep { /-$kind\z/ } names_in("$store/set-aside");
  for my $name (@names[ $KEPT{$kind} .. $#names ]) {
    print STDERR "<4>Removed state that was never copied, because $KEPT{$kind} newer ones are set aside folder=$store/set-aside/$name\n"
      if $kind eq 'uncopied';
    remove("$store/set-aside/$name");
  }
  return;
}

# rsync's options that give each file to the user and group of the same name on this host.
sub owner_maps {
  my ($copy) = @_;
  my @options;
  for my $kind (qw(user group)) {
    my @pairs;
    for (every($copy, $kind)) {
      my ($there, $name) = /^($NUMBER) (.+)/ or next;
      my $here = $kind eq 'user' ? getpwnam $name : getgrnam $name;
      push @pairs, "$there:$here" if defined $here && $here != $there;
    }
    push @options, "--${kind}map=" . join ',', @pairs if @pairs;
  }
  return @options;
}

# The engine's agent holds this lock during a start or stop.
sub keep_engine_stopped {
  my $run = one($config, 'engine');
  sysopen my $lock, "$run/lock", O_RDONLY or return;
  local $SIG{ALRM} = sub { die "the engine is being started or stopped, so its folders are not replaced\n" };
  alarm 3;
  flock $lock, LOCK_EX or die "cannot lock $run/lock: $!\n";
  alarm 0;
  die "the engine still runs, so its folders are not replaced\n" if -e "$run/wanted";
  return $lock;
}

# The contents are replaced, not the folders, which may be mount points or volumes.
sub place {
  my ($epoch, $sequence, $time) = @_;
  my $copy = newest();
  my $name = one($copy, 'name');
  die "copy $sequence of epoch $epoch is not the newest one on this node\n" if $name ne "$epoch-$sequence-$time";
  my $stopped = keep_engine_stopped();
  my $resumed = -e "$store/placing";
  return if !$resumed && one(live(), 'name') eq $name;
  my %known    = map { $_ => 1 } every($copy, 'folder');
  my @replaced = grep { $known{$_} } @folders;
  my $source   = "$store/copies/$name";
  die "the copy in $source is no longer whole\n" if !is_complete($copy, listing($source));
  my @replace = (@RSYNC, qw(--recursive --checksum --delete-before --force --exclude=/lost+found), owner_maps($copy));
  for my $folder (@replaced) {
    enter(dirname($folder));
    mkdir basename($folder), oct 700 and flush('.');
    view($folder);
  }
  begin_placing($copy, @replaced) if !$resumed;
  for my $folder (@replaced) {
    run("cannot put the engine's state into $folder", @replace, "$source$folder/", "$VIEWS$folder/");
    flush_tree("$VIEWS$folder");
  }
  write_record("$store/live", %{$copy}, origin => $name, resting => '');
  unlink "$store/placing" or die "cannot remove $store/placing: $!\n";
  return flush($store);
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
  my $uncopied = -d "$store/set-aside" ? grep { /-uncopied\z/ } names_in("$store/set-aside") : 0;
  $finding->($uncopied < $KEPT{uncopied} ? 'aside' : 'crowded', "$store/set-aside",
    "Folders with state that never reached another node: $uncopied; the newest $KEPT{uncopied} are kept.",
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
  die "what is '$request'? (expected: observe, snapshot EPOCH TIME [final], pull NODE or place EPOCH SEQUENCE TIME)\n"
    if $request !~ /^(?:snapshot $NUMBER $NUMBER(?: final)?|pull [a-z0-9-]+|place $NUMBER $NUMBER $NUMBER)\z/;
  if (!defined $inside) {
    exec 'unshare', '--mount', $^X, $0, '--inside', $file, $request or die "cannot start unshare: $!\n";
  }
  my ($verb, @values) = split / /, $request;
  my %verbs = (snapshot => \&snapshot, pull => \&pull, place => \&place);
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
