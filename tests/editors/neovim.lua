-- End-to-end test for Neovim 0.7 and later: findings, completion, rename, fixes, formatting, code lenses and
-- the plan. Keys go through the main loop, like real input. Exits with code 1 if a step fails.
local patience = tonumber(vim.env.PATIENCE) * 1000
local buffer = vim.api.nvim_get_current_buf()

local function lines() return vim.api.nvim_buf_get_lines(buffer, 0, -1, false) end
local function text() return table.concat(lines(), '\n') end

local function expect(what, ok, seen)
  if ok then return end
  io.stderr:write('Neovim: ' .. what .. '; there is:\n' .. (seen or text()) .. '\n')
  vim.cmd('cquit 1')
end

--- Yields to Neovim's main loop until `condition` holds. Fails on timeout.
local function await(what, condition, seen)
  local last = vim.loop.now() + patience
  while not condition() and vim.loop.now() < last do coroutine.yield() end
  expect(what, condition(), seen and seen())
end

local function findings()
  local all = {}
  for _, it in ipairs(vim.diagnostic.get(buffer)) do
    table.insert(all, ('%d:%d %s'):format(it.lnum + 1, it.col + 1, it.code or ''))
  end
  table.sort(all)
  return all
end

local function found(code) return vim.tbl_contains(findings(), code) end
local function listed() return table.concat(findings(), '\n') end

--- Returns the text on the screen.
local function screen()
  vim.cmd('redraw')
  local rows = {}
  for row = 1, vim.o.lines do
    local cells = {}
    for column = 1, vim.o.columns do table.insert(cells, vim.fn.screenstring(row, column)) end
    table.insert(rows, (table.concat(cells):gsub('%s+$', '')))
  end
  return table.concat(rows, '\n')
end

local function shows(what) return function() return screen():find(what) ~= nil end end

local function type(keys)
  vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes(keys, true, false, true), 't', false)
end

local function go(line, column) vim.api.nvim_win_set_cursor(0, { line, column }) end

--- Types `word` on a new line below `line`, completes it with CTRL-X CTRL-O, and returns the inserted lines.
local function complete(line, word, whole)
  local before = #lines()
  go(line, 0)
  type('o<C-u>' .. word .. '<C-x><C-o>')
  await(('`%s` is completed to `%s`'):format(vim.trim(word), whole), function()
    return vim.fn.pumvisible() == 1 or text():find(whole, 1, true)
  end, screen)
  if vim.fn.pumvisible() == 1 then type('<C-n><C-y>') end
  await(('`%s` is accepted'):format(whole), function() return text():find(whole, 1, true) end, screen)
  type('<Esc>')
  await('insert mode ends', function() return vim.fn.mode() == 'n' end, vim.fn.mode)
  expect('a completion is text', not text():find('%z'), vim.inspect(lines()))
  return vim.list_slice(lines(), line + 1, line + #lines() - before)
end

--- Changes the stack from outside: through its env file, a commit and a switch of branches.
local function follow_changes(folder)
  local function write(name, ...) vim.fn.writefile({ ... }, folder .. '/' .. name) end
  local function git(words) vim.cmd('silent !git -c user.name=test -c user.email=test@example.org ' .. words) end
  local function errors(count) return function() return #vim.diagnostic.get(buffer, { severity = 1 }) == count end end
  local function lacks(what) return function() return not shows(what)() end end
  local function set(line)
    vim.cmd('split .env')
    vim.api.nvim_set_current_line(line)
    vim.cmd('silent write | close')
  end
  vim.cmd('close | cd ' .. vim.fn.fnameescape(folder))
  write('app.yml', 'services:', '  app:', '    image: nginx:1.27', '    deploy:', '      replicas: ${COUNT}')
  write('deploy.sh', 'set -a; . ./.env', 'docker stack deploy -c app.yml app')
  write('.env', 'COUNT=2')
  git('add .')
  git('commit -qm app')
  vim.cmd('edit app.yml')
  buffer = vim.api.nvim_get_current_buf()
  for _ = 1, 2 do
    set('COUNT=two')
    await('the env file brings an error', errors(1), listed)
    vim.cmd('edit')
    await('the error outlasts :edit', errors(1), listed)
    set('COUNT=3')
    await('the env file repairs it', errors(0), listed)
    await('the lens follows the env file', shows('will start 1 more task'), screen)
  end
  git('commit -qam three')
  await('a commit removes the lens', lacks('more task'), screen)

  git('switch -qc other')
  vim.api.nvim_buf_set_lines(buffer, 3, 3, false, { '    portz: []' })
  vim.cmd('silent write')
  git('commit -qam broken')
  await('the other branch has an error', errors(1), listed)
  set('COUNT=5')
  git('switch -q -')
  vim.cmd('checktime')
  await('the first branch has none', errors(0), listed)
  await('the first branch has its lens', shows('will start 2 more tasks'), screen)
  git('switch -q -')
  vim.cmd('checktime')
  await('the error is back', errors(1), listed)
  await('the lens of the first branch is gone', lacks('more task'), screen)
end

local function steps()
  await('depends_on is found in line 5', function() return found('5:7 depends-on-long-form') end, listed)

  local made = complete(8, '      upd', 'update_config:')
  expect('`update_config:` is where it was typed', made[1] == '      update_config:', vim.inspect(made))
  vim.cmd('edit!')
  await('the findings are back', function() return found('5:7 depends-on-long-form') end, listed)

  -- Rename a network at its declaration.
  go(13, 2)
  vim.lsp.buf.rename('inner')
  await('the network is renamed in three places', function()
    local _, count = text():gsub('inner', '')
    return count == 3 and not text():find('backend')
  end)

  -- Choose a fix from the offered code actions.
  vim.ui.select = function(items, options, choose)
    for index, it in ipairs(items) do
      if options.format_item(it):find('list') then return choose(it, index) end
    end
    expect('a fix is offered', false, vim.inspect(vim.tbl_map(options.format_item, items)))
  end
  go(5, 8)
  vim.lsp.buf.code_action()
  await('depends_on is a list', function() return text():find('depends_on:%s*%[%s*db%s*%]') or text():find('depends_on:%s+%- db') end)
  await('the finding is gone', function() return not found('5:7 depends-on-long-form') end, listed)

  -- Format a badly spaced line.
  vim.api.nvim_buf_set_lines(buffer, 2, 3, false, { '    image:    nginx:1.27   ' })
  if vim.lsp.buf.format then
    vim.lsp.buf.format({ timeout_ms = patience })
  else
    vim.lsp.buf.formatting_sync(nil, patience)
  end
  expect('the third line is laid out', lines()[3] == '    image: nginx:1.27')

  -- The code lens shows the effect of a deploy on the service, and running it opens the diff.
  await('the lens is shown', shows('will restart 2 tasks[^:]*%d+ ?[sm][^:]*: '), screen)
  if vim.lsp.inlay_hint then await('the nodes are shown', shows('web: → m1, w1'), screen) end
  go(2, 2)
  vim.lsp.codelens.run()
  await('the diff is shown', shows('web will restart'), screen)

  -- The plan of a shared file is that of the stacks that use it.
  local folder = vim.fn.fnamemodify(vim.api.nvim_buf_get_name(buffer), ':h')
  local function write(name, ...) vim.fn.writefile({ ... }, folder .. '/' .. name) end
  write('base.yml', 'services: {app: {image: "nginx:1.27"}}')
  write('more.yml', 'services: {app: {deploy: {replicas: 4}}}')
  write('deploy.sh', 'docker stack deploy -c base.yml -c more.yml blue', 'docker stack deploy -c base.yml -c more.yml green')
  vim.cmd('close')
  vim.cmd('edit ' .. vim.fn.fnameescape(folder .. '/base.yml'))
  if vim.lsp.completion then
    local function has_menu() return vim.bo.completeopt:find('noselect') ~= nil end
    await('a second buffer gets the completion menu too', has_menu, function() return vim.o.completeopt end)
  end
  vim.cmd('SwarmPlan')
  await('the plan of both stacks is shown', shows('blue_app +4/4.*green_app +4/4'), screen)
  follow_changes(folder)
  local version = vim.version()
  io.stdout:write(('\nNeovim %d.%d: findings, completion, rename, fix, layout, lens, plan and other files\n'):format(version.major, version.minor))
  vim.cmd('quitall!')
end

local run = coroutine.create(steps)
local timer = vim.loop.new_timer()
timer:start(20, 20, vim.schedule_wrap(function()
  if coroutine.status(run) ~= 'suspended' then return end
  local ok, why = coroutine.resume(run)
  if not ok then
    io.stderr:write(debug.traceback(run, why) .. '\n')
    vim.cmd('cquit 1')
  end
end))
