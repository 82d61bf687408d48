using System.Globalization;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Field;

/// <summary>
/// Submits steps under seeded random faults: a lost or stalled signal, dropped responses and browser restarts.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "browser")]
public sealed class WeakSignalJourney(Browser browser, ITestOutputHelper log)
{
    private const string Secretary = "bithu.o23";
    private const int Steps = 10;
    private const int LongestPauseMilliseconds = 1500;

    private static readonly Reception[] Receptions =
    [
        Reception.Good,
        Reception.DropsResponses,
        .. Enum.GetValues<Reception>(),
    ];

    public static TheoryData<int> Seeds =>
        [
            .. (Environment.GetEnvironmentVariable("FIELD_SEEDS") ?? "1 2")
                .Split(' ')
                .Select(seed => int.Parse(seed, CultureInfo.InvariantCulture)),
        ];

    [Theory, MemberData(nameof(Seeds))]
    public async Task Each_step_and_photo_arrives_exactly_once_or_is_shown_as_unsent(int seed)
    {
        await using var demo = await DemoApp.StartWithAsync(FieldProcedure.JsonOf(FieldProcedure.Ordinary));
        using var server = new SecretaryApi(demo.Url, Secretary);
        var items = new List<string>();
        while (items.Count < Steps)
            items.Add(await server.StartAsync(FieldProcedure.Ordinary, NameOf(items.Count)));
        await using var phone = new Phone(browser, demo.Url);
        await phone.SignInAsync(Secretary);
        await phone.MarkAsOwnAsync();
        var random = new Random(seed);

        foreach (var (number, item) in items.Index())
        {
            await RecordAsync(phone, item, random);
            phone.Signal.SetReception(Reception.Cut);
            await RestartAsync(phone, "/device");
            foreach (var (sentNumber, sentItem) in items.Take(number + 1).Index())
                if (!await server.IsDoneAsync(sentItem))
                    await Expect(
                            phone.Unsent.Locator("[data-state=waiting]", new() { HasText = NameOf(sentNumber) }).First
                        )
                        .ToBeVisibleAsync();
        }
        phone.Signal.SetReception(Reception.Good);

        await Expect(phone.Unsent.Locator(".note:not([data-state=arrived])")).ToHaveCountAsync(0);
        foreach (var item in items)
        {
            (await server.IsDoneAsync(item)).ShouldBeTrue(item);
            (await server.ValueAsync(item, "note")).GetString().ShouldBe(item);
            (await server.CountScansAsync(item)).ShouldBe(1);
            var file = (await server.ValueAsync(item, "photo")).EnumerateArray().ShouldHaveSingleItem();
            var photo = await phone.Page.APIRequest.GetAsync($"/files/{file}");
            (await photo.BodyAsync()).ShouldBe(Phone.Photo(item).Buffer);
        }
        log.WriteLine($"Seed {seed}: {phone.Signal.DroppedResponses} answers were dropped.");
        phone.Signal.DroppedResponses.ShouldBePositive();
        phone.ScriptErrors.ShouldBeEmpty();
    }

    private static string NameOf(int number) => $"Người xin vào Đảng {850 + number}";

    private static async Task RecordAsync(Phone phone, string item, Random random)
    {
        var address = $"/work-items/{item}";
        await ChangeSignalAsync();
        await OpenAsync(phone, address);
        await phone.Page.GetByLabel("Ghi chú").FillAsync("Gõ dở");
        await DisturbAsync();
        await Expect(phone.Page.GetByLabel("Ghi chú")).ToHaveValueAsync("Gõ dở");
        await phone.Page.GetByLabel("Ghi chú").FillAsync(item);
        await phone.Page.Locator("[name='upload.photo']").SetInputFilesAsync(Phone.Photo(item));
        await Expect(phone.Page.Locator(".attachment > small")).ToBeVisibleAsync();
        await DisturbAsync();
        await phone.ScanAsync(Phone.Photo($"scan {item}"));
        await Expect(phone.Page.Locator(".photos > small")).ToBeVisibleAsync();
        await DisturbAsync();
        await phone.PressSendAsync();
        await ChangeSignalAsync();
        await ChangeSignalAsync();

        // the shortest pause is the time that a person needs to close the browser
        Task ChangeSignalAsync()
        {
            phone.Signal.SetReception(Receptions[random.Next(Receptions.Length)]);
            return Task.Delay(random.Next(300, LongestPauseMilliseconds));
        }

        async Task DisturbAsync()
        {
            await ChangeSignalAsync();
            if (random.Next(4) == 0)
                await RestartAsync(phone, address);
        }
    }

    private static async Task RestartAsync(Phone phone, string address)
    {
        await phone.RestartAsync();
        await phone.SignInAsync(Secretary);
        await OpenAsync(phone, address);
    }

    private static async Task OpenAsync(Phone phone, string address)
    {
        await phone.Page.GotoAsync(address, new() { WaitUntil = WaitUntilState.Commit });
        await Expect(phone.Unsent).ToBeAttachedAsync();
    }
}
