package StateSnapshot;

# For state-agent.pl: makes a copy of folders that the engine may be writing to.
use strict;
use warnings;
use Fcntl qw(:DEFAULT :mode);
use File::Basename qw(dirname);
use File::Path qw(make_path);
use List::Util qw(any max);
use lib dirname(__FILE__);
use StateStore qw(:all);

my $OWNERS_MAX = 100;
my $ROUNDS     = 4;
my $QUIET      = 60;    # Seconds after which a database's last write is certainly committed.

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
        die "$root/${\ substr $path, 2} is rewritten faster than it can be copied; "
          . "let the engine write a new file and rename it, or move it out of the folder\n";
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

1;
