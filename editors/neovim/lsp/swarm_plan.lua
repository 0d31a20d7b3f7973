-- The language server configuration for `vim.lsp.enable('swarm_plan')` in Neovim 0.11 and later.

local function titles(lenses)
  local all = vim.tbl_map(function(it) return (it.lens or it).command.title end, lenses)
  table.sort(all)
  return table.concat(all, '\n')
end

--- Restarts the lenses of each buffer in which they have changed. Neovim 0.12 ignores a refresh once a buffer has
--- been edited, and does not redraw its lenses after a reload.
local function refresh_lenses(_, _, context)
  local client, codelens = vim.lsp.get_client_by_id(context.client_id), vim.lsp.codelens
  for buffer in pairs(client and client.attached_buffers or {}) do
    local filter = { bufnr = buffer }
    client:request('textDocument/codeLens', { textDocument = { uri = vim.uri_from_bufnr(buffer) } }, function(_, lenses)
      if not lenses or not vim.api.nvim_buf_is_loaded(buffer) or not codelens.is_enabled(filter) then return end
      local own = vim.tbl_filter(function(it) return it.client_id == client.id end, codelens.get(filter))
      local new = titles(lenses)
      if new == vim.b[buffer].swarm_plan_lenses and new == titles(own) then return end
      vim.b[buffer].swarm_plan_lenses = new
      codelens.enable(false, filter)
      codelens.enable(true, filter)
    end, buffer)
  end
  return vim.NIL
end

return {
  cmd = { 'swarm-plan', 'lsp' },
  filetypes = { 'yaml', 'yaml.docker-compose', 'toml.swarm-plan' },
  root_markers = { 'swarm-plan.toml', '.git' },
  -- The commands that code lenses may run. The plugin implements them by showing the plan or the diff.
  init_options = { commands = { 'swarm-plan.plan', 'swarm-plan.diff' } },
  handlers = { ['workspace/codeLens/refresh'] = vim.lsp.codelens.enable and refresh_lenses },
  -- Before 0.12, Neovim does not redraw inlay hints that are refreshed for unchanged text. Without refresh
  -- support, the server waits until the hints are final.
  before_init = function(params)
    local hints = params.capabilities.workspace.inlayHint
    if hints and vim.fn.has('nvim-0.12') == 0 then hints.refreshSupport = false end
  end,
}
