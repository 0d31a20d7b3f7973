-- Starts the swarm-plan language server for stack files, inventories and swarm-plan.toml, and enables
-- the features that the running version of Neovim supports. Works with Neovim 0.7 and later.
if vim.g.loaded_swarm_plan then return end
vim.g.loaded_swarm_plan = true

local group = vim.api.nvim_create_augroup('swarm_plan', {})
local config = dofile(vim.api.nvim_get_runtime_file('lsp/swarm_plan.lua', false)[1])
config = vim.tbl_deep_extend('force', config, vim.g.swarm_plan or {})
if vim.lsp.config then vim.lsp.config('swarm_plan', vim.g.swarm_plan or {}) end

-- swarm-plan.toml gets its own filetype, so that no other TOML file is sent to the server.
vim.api.nvim_create_autocmd({ 'BufRead', 'BufNewFile' }, {
  group = group,
  pattern = 'swarm-plan.toml',
  callback = function() vim.bo.filetype = 'toml.swarm-plan' end,
})

--- Returns the name of the executable. If it is not found, warns through `notify` and returns nil.
local function program(notify)
  local cmd = (vim.lsp.config and vim.lsp.config.swarm_plan or config).cmd
  local name = type(cmd) == 'table' and cmd[1] or 'swarm-plan'
  if vim.fn.executable(name) == 1 then return name end
  local text = 'Stack files are not checked, because %s is not installed or not on PATH.'
  notify(text:format(name), vim.log.levels.WARN)
end

-- Neovim watches no files on Linux, so tell the server when one may have changed. It then looks at all that it has read.
vim.api.nvim_create_autocmd({ 'BufWritePost', 'FileChangedShellPost', 'FocusGained', 'ShellCmdPost', 'TermLeave', 'TermClose', 'VimResume' }, {
  group = group,
  callback = function(event)
    local changes = event.event == 'BufWritePost' and { { uri = vim.uri_from_fname(event.match), type = 2 } } or {}
    for _, client in pairs((vim.lsp.get_clients or vim.lsp.get_active_clients)()) do
      if client.name == 'swarm_plan' then client.rpc.notify('workspace/didChangeWatchedFiles', { changes = changes }) end
    end
  end,
})

--- Shows code lenses and keeps them up to date. Neovim 0.12 and later refresh them automatically.
local function show_lenses(buffer)
  if vim.lsp.codelens.enable then
    vim.lsp.codelens.enable(true, { bufnr = buffer })
    return
  end
  local function show(failure, lenses, context)
    if not vim.api.nvim_buf_is_loaded(buffer) then return end
    -- Neovim 0.7 keeps the old lenses on the screen if there are no new ones.
    if lenses and #lenses == 0 then
      vim.api.nvim_buf_clear_namespace(buffer, vim.api.nvim_create_namespace('vim_lsp_codelens:' .. context.client_id), 0, -1)
    end
    vim.lsp.codelens.on_codelens(failure, lenses, context)
  end
  local function refresh()
    vim.lsp.buf_request(buffer, 'textDocument/codeLens', { textDocument = { uri = vim.uri_from_bufnr(buffer) } }, show)
  end
  vim.api.nvim_create_autocmd(
    { 'BufEnter', 'BufWritePost', 'FocusGained', 'ShellCmdPost', 'TextChanged', 'TextChangedI', 'InsertLeave', 'CursorHold', 'CursorHoldI' },
    { group = vim.api.nvim_create_augroup('swarm_plan_lenses_' .. buffer, {}), buffer = buffer, callback = refresh }
  )
  refresh()
end

local function on_attach(client, buffer)
  -- Neovim 0.7 does not set `omnifunc` automatically.
  if vim.bo[buffer].omnifunc == '' then vim.bo[buffer].omnifunc = 'v:lua.vim.lsp.omnifunc' end
  if vim.lsp.completion then
    vim.lsp.completion.enable(true, client.id, buffer)
    -- Neovim only expands a completion fully if it is selected from a menu, so always show one.
    -- `was_set` cannot tell the user's choice, because the assignment for the first buffer makes it true.
    if vim.go.completeopt == vim.api.nvim_get_option_info2('completeopt', {}).default then
      vim.bo[buffer].completeopt = 'menuone,noselect,popup'
    end
  end
  if vim.lsp.inlay_hint then vim.lsp.inlay_hint.enable(true, { bufnr = buffer }) end
  show_lenses(buffer)
end

--- Searches `folder` and its ancestors for each name in turn, and returns the first path found, or nil.
local function upward(names, folder)
  for _, name in ipairs(names) do
    local file = vim.fn.findfile(name, folder .. ';')
    local found = file ~= '' and file or vim.fn.finddir(name, folder .. ';')
    if found ~= '' then return vim.fn.fnamemodify(found, ':p:s?/$??') end
  end
end

--- Saves all buffers, and runs a subcommand for a stack file in a new terminal window. Further arguments are options.
local function show_report(subcommand, file, ...)
  local name = program(vim.notify)
  if not name then return end
  local folder = vim.fn.fnamemodify(file, ':p:h')
  -- Unlike `-c FILE`, this covers each stack that uses the file, with its other files and its variables.
  local command = { name, subcommand, './' .. vim.fn.fnamemodify(file, ':t'), ... }
  vim.cmd('silent! wall')
  vim.cmd('botright new')
  vim.bo.bufhidden = 'wipe'
  vim.keymap.set('n', 'q', '<Cmd>close<CR>', { buffer = true })
  if vim.fn.has('nvim-0.11') == 1 then
    vim.fn.jobstart(command, { term = true, cwd = folder })
  else
    vim.fn.termopen(command, { cwd = folder })
  end
end

vim.api.nvim_create_user_command('SwarmPlan', function() show_report('plan', vim.api.nvim_buf_get_name(0)) end, {
  desc = 'Show where the tasks of this stack run, and what an update does',
})
vim.lsp.commands['swarm-plan.plan'] = function(command) show_report('plan', vim.uri_to_fname(command.arguments[1])) end
vim.lsp.commands['swarm-plan.diff'] = function(command)
  local old_side = command.arguments[2] == 'swarm' and '--live' or '--git=HEAD'
  show_report('diff', vim.uri_to_fname(command.arguments[1]), old_side)
end

-- Neovim 0.11 and later start the server automatically once it is enabled.
if vim.lsp.enable then
  vim.api.nvim_create_autocmd('FileType', {
    group = group,
    pattern = config.filetypes,
    callback = function() program(vim.notify_once) end,
  })
  vim.api.nvim_create_autocmd('LspAttach', {
    group = group,
    callback = function(event)
      local client = vim.lsp.get_client_by_id(event.data.client_id)
      if client and client.name == 'swarm_plan' then on_attach(client, event.buf) end
    end,
  })
  vim.lsp.enable('swarm_plan')
  return
end

local clients = {}

local function start(buffer)
  local file = vim.api.nvim_buf_get_name(buffer)
  if file == '' or vim.bo[buffer].buftype ~= '' or not program(vim.notify_once) then return end
  local folder = vim.fn.fnamemodify(file, ':p:h')
  local marker = upward(config.root_markers, folder)
  local root = marker and vim.fn.fnamemodify(marker, ':h') or folder
  if not clients[root] then
    clients[root] = vim.lsp.start_client(vim.tbl_extend('force', config, {
      name = 'swarm_plan',
      root_dir = root,
      workspace_folders = { { uri = vim.uri_from_fname(root), name = root } },
      on_attach = function(client, attached)
        on_attach(client, attached)
        if config.on_attach then config.on_attach(client, attached) end
      end,
      on_exit = function() clients[root] = nil end,
    }))
  end
  if clients[root] then vim.lsp.buf_attach_client(buffer, clients[root]) end
end

vim.api.nvim_create_autocmd('FileType', {
  group = group,
  pattern = config.filetypes,
  callback = function(event) start(event.buf) end,
})
