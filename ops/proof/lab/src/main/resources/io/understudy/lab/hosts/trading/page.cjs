// page.cjs PORT: stands in for a dashboard.
'use strict';
require('node:http')
  .createServer((request, answer) => answer.end(request.url))
  .listen(Number(process.argv[2]));
