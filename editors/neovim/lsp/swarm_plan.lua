-- The language server configuration for `vim.lsp.enable('swarm_plan')` in Neovim 0.11 and later.
return {
  cmd = { 'swarm-plan', 'lsp' },
  filetypes = { 'yaml', 'yaml.docker-compose', 'toml.swarm-plan' },
  root_markers = { 'swarm-plan.toml', '.git' },
  -- The commands that code lenses may run. The plugin implements this one by showing the plan.
  init_options = { commands = { 'swarm-plan.plan' } },
  -- Before 0.12, Neovim does not redraw inlay hints that are refreshed for unchanged text. Without refresh
  -- support, the server waits until the hints are final.
  before_init = function(params)
    local hints = params.capabilities.workspace.inlayHint
    if hints and vim.fn.has('nvim-0.12') == 0 then hints.refreshSupport = false end
  end,
}
