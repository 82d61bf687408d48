using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Field;

[Trait("needs", "chromium"), Trait("group", "browser")]
[Collection<WithShortInboxes>]
public sealed class WebKitJourney(DemoApp app)
{
    private const string Secretary = "bithu.o27";
    private const string Conclusion = "Ghi trong WebKit";

    [Fact]
    public async Task A_meeting_with_a_photo_is_recorded_without_a_signal_in_the_engine_of_Safari()
    {
        using var server = new SecretaryApi(await app.UrlAsync(), Secretary);
        var meeting = await server.MeetingAsync();
        using var folder = new TemporaryFolder();
        await File.WriteAllBytesAsync(folder.File("anh.jpg"), Phone.Photo(Conclusion).Buffer);
        using var signal = new Signal(await app.UrlAsync());
        await using var webKit = await WebKit.StartAsync();
        await webKit.OpenAsync($"{signal.Url}/sign-in?to=%2Fdevice");
        await webKit.SetCookieAsync("language", "en");
        await webKit.TypeAsync("input[name=userName]:not([type=hidden])", Secretary);
        await webKit.TypeAsync("input[type=password]", "demo\uE007");
        await webKit.ClickAsync("[data-device] button");
        await webKit.WaitForAsync("Ready for work without a signal");

        signal.SetReception(Reception.Cut);
        await webKit.ClickAsync($".copies a[href$='{meeting}']");
        await webKit.WaitForAsync("Offline copy");
        await webKit.ClickAsync("label:has([name='f.length'][value='90'])");
        await webKit.ClickAsync("[data-all]");
        await webKit.ClickAsync("a[href='#agenda']");
        await webKit.TypeAsync("[name='f.conclusion']", Conclusion);
        await webKit.ClickAsync("[value^='day:meetingDate:']");
        await webKit.ClickAsync("[name='f.allInFavour']");
        await webKit.ClickAsync("details:has([name='upload.meetingPhotos']) > summary");
        await webKit.TypeAsync("[name='upload.meetingPhotos']", folder.File("anh.jpg"));
        await webKit.ClickAsync(".stay button[value=send]");
        await webKit.WaitForAsync("It is saved on this device");
        await webKit.OpenAsync($"{signal.Url}/work");
        await webKit.WaitForAsync("Not sent:");

        signal.SetReception(Reception.Good);
        await webKit.ClickAsync(".unsent [data-state=unfinished] a");
        await webKit.ClickAsync("#leave-blank");
        await webKit.ClickAsync("main form button.main");
        await Eventually.TrueAsync(() => server.IsDoneAsync(meeting));
        (await server.ValueAsync(meeting, "conclusion")).GetString().ShouldBe(Conclusion);
        (await server.ValueAsync(meeting, "meetingPhotos")).GetArrayLength().ShouldBe(1);
    }
}
