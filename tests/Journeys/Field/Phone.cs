using System.Text;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Field;

/// <summary>A browser with a profile on the disk, behind a <see cref="Signal"/>. A restart ends its session.</summary>
internal sealed class Phone(Browser browser, string hostUrl) : IAsyncDisposable
{
    private const string WithoutNewFunctions = """
        delete AbortSignal.timeout;
        delete HTMLFormElement.prototype.requestSubmit;
        delete SubmitEvent.prototype.submitter;
        delete Array.prototype.at;
        delete Element.prototype.replaceChildren;
        """;

    private const string ReadStorage = $$"""
        async () => {
          const resultOf = request => new Promise(resolve => (request.onsuccess = () => resolve(request.result)));
          const decrypt = {{PageWaits.Decrypt}};
          const texts = [...Object.entries(localStorage), ...Object.entries(sessionStorage)].flat();
          for (const value of Object.values(sessionStorage)) texts.push(await decrypt(JSON.parse(value)));
          for (const { name } of await indexedDB.databases()) {
            const database = await resultOf(indexedDB.open(name));
            for (const store of database.objectStoreNames)
              for (const value of await resultOf(database.transaction(store).objectStore(store).getAll()))
                texts.push(JSON.stringify(value), new TextDecoder().decode(value instanceof ArrayBuffer ? value : value.data), await decrypt(value));
          }
          for (const name of await caches.keys()) {
            const cache = await caches.open(name);
            for (const request of await cache.keys()) texts.push(request.url, await (await cache.match(request)).text());
          }
          for await (const name of (await navigator.storage.getDirectory()).keys()) texts.push(name);
          for (const worker of await navigator.serviceWorker.getRegistrations()) texts.push(worker.scope);
          return texts.join('\n') + document.cookie;
        }
        """;

    private readonly TemporaryFolder profile = new();
    private IBrowserContext? context;

    public Signal Signal { get; } = new(hostUrl);

    public IPage Page => context!.Pages[0];

    public List<string> ScriptErrors { get; } = [];

    /// <summary>The notes at the top of every page.</summary>
    public ILocator Unsent => Page.Locator(".unsent");

    /// <summary>The note below a form.</summary>
    public ILocator Note => Page.Locator(".typing .note");

    /// <summary>A file that the server accepts as a JPEG. It contains a text that a test can search for.</summary>
    public static FilePayload Photo(string words) =>
        new()
        {
            Name = "anh.jpg",
            MimeType = "image/jpeg",
            Buffer = [0xFF, 0xD8, 0xFF, 0xE0, .. Encoding.UTF8.GetBytes(words)],
        };

    public async Task RestartAsync()
    {
        if (context is not null)
            await context.CloseAsync();
        context = await browser.StartWithProfileAsync(profile.Path, Signal.Url, Widths.Phone);
        await context.AddInitScriptAsync(WithoutNewFunctions);
        Page.PageError += (_, error) => ScriptErrors.Add(error);
    }

    public async Task SignInAsync(string user)
    {
        if (context is null)
            await RestartAsync();
        // cookies do not depend on the port, so this needs no signal
        await new Official(Page, hostUrl).SwitchUserAsync(user);
    }

    public async Task MarkAsOwnAsync()
    {
        await Page.GotoAsync("/device");
        await PressAsync("Đây là máy riêng của tôi");
        await Page.GetByText("Đã sẵn sàng").WaitForAsync();
    }

    public Task PressAsync(string button) => Page.GetByRole(AriaRole.Button, new() { Name = button }).ClickAsync();

    public Task PressSendAsync() => Page.Locator("main button[value=send]:visible").ClickAsync();

    public async Task ScanAsync(FilePayload photo)
    {
        await new Official(Page, hostUrl).UnfoldAsync();
        var chooser = await Page.RunAndWaitForFileChooserAsync(() =>
            Page.Locator(".camera:visible").First.ClickAsync()
        );
        await chooser.SetFilesAsync(photo);
    }

    /// <summary>Everything that the site has stored in the browser, as text. The open page's key decrypts what it can.</summary>
    public Task<string> StorageAsync() => Page.EvaluateAsync<string>(ReadStorage);

    /// <summary>Closes the browser, and returns the files of its profile that hold these words.</summary>
    public async Task<string[]> FilesWithAsync(params string[] words)
    {
        await context!.CloseAsync();
        Encoding[] encodings = [Encoding.UTF8, Encoding.Unicode];
        var patterns = encodings.SelectMany(encoding => words.Select(encoding.GetBytes)).ToArray();
        var files = Directory.EnumerateFiles(profile.Path, "*", SearchOption.AllDirectories);
        return
        [
            .. files.Where(file => patterns.Any(pattern => File.ReadAllBytes(file).AsSpan().IndexOf(pattern) >= 0)),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        if (context is not null)
            await context.CloseAsync();
        Signal.Dispose();
        profile.Dispose();
    }
}
