using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Procedures.Api.Application.Reminders.Mail.Templates;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>Renders emails. Create one for each batch, because the renderer keeps its output until it is disposed.</summary>
internal sealed class MailRenderer(IServiceProvider services, ILoggerFactory loggers) : IAsyncDisposable
{
    private readonly HtmlRenderer renderer = new(services, loggers);

    /// <summary>Returns the two bodies of an email that is sent or shown.</summary>
    public async Task<(string Text, string Html)> BodiesAsync(MailContent content)
    {
        var marked = WithFictionNote(content);
        return (marked.ToPlainText(), await HtmlAsync(marked));
    }

    public MailContent WithFictionNote(MailContent content) =>
        content with
        {
            Footer = services.GetRequiredService<FictionNote>().AddTo(content.Footer, content.Language),
        };

    public Task<string> HtmlAsync(MailContent content) =>
        renderer.Dispatcher.InvokeAsync(async () =>
        {
            var page = await renderer.RenderComponentAsync<MailBody>(
                ParameterView.FromDictionary(new Dictionary<string, object?> { [nameof(MailBody.Content)] = content })
            );
            return page.ToHtmlString();
        });

    public ValueTask DisposeAsync() => renderer.DisposeAsync();
}
