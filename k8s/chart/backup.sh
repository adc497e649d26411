# A backup gets its name when it is complete. Older ones are removed only after that.
cd /backup
name=$(date -u +%Y%m%dT%H%M%SZ)
partial=partial-$name-$POD_NAME
rm -rf partial-*
mkdir "$partial"
centralita ctl backup "$partial/cluster"
if [ -n "${CENTRALITA_STORE:-}" ]; then
  centralita store backup "$partial/messages.sqlite"
else
  echo "No message store is configured: this backup holds the cluster alone."
fi
centralita restore "$partial/cluster" --dry-run
mv -T "$partial" "$name"
ln -sfn "$name" latest
sync -f .
ls -d 2*Z | head -n "-$KEEP" | xargs rm -rf
echo Backups: 2*Z
