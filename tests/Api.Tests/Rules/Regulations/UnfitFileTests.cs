using System.Net;
using Procedures.Api.Application.Rules.Regulations;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Rules;
using Procedures.Tests;
using static Procedures.Api.Tests.Rules.Regulations.SampleRegulation;

namespace Procedures.Api.Tests.Rules.Regulations;

/// <summary>Regulations that are damaged or marked as secret: at their upload, and where an earlier release has stored them.</summary>
[Trait("group", "slow")]
[Collection<WithOwnProcedures>]
public sealed class UnfitFileTests(AHost host)
{
    private const int SampleSize = 4;

    [Fact]
    public async Task Damaged_files_are_answered_and_the_host_goes_on() =>
        await UploadDamagedAsync(await host.AdministratorAsync(), SampleSize);

    [Fact]
    public async Task A_file_that_overflows_the_parsers_stack_cannot_be_read()
    {
        var refusal = await UploadAsync(DamagedFiles.OverflowingTheStack).ProblemAsync(422, "invalid");

        refusal.ToString().ShouldContain("Không đọc được tệp này");
    }

    [Fact]
    public async Task A_text_with_a_secrecy_mark_is_refused_and_nothing_of_it_is_stored()
    {
        var before = await CountFilePartsAsync();

        await UploadAsync(Word([.. Lines(), "TỐI MẬT"])).ProblemAsync(422, "secret");

        (await CountFilePartsAsync()).ShouldBe(before);
    }

    [Fact]
    public async Task Texts_of_an_earlier_release_are_hidden_until_they_are_read_again_and_a_secret_one_is_deleted()
    {
        var services = host.Factory.Services;
        var sound = await StoreAsEarlierAsync(services, Word(Lines()), "ready");
        var secret = await StoreAsEarlierAsync(services, Pdf(["MẬT", .. Lines()]), "ready");
        var damaged = await StoreAsEarlierAsync(services, DamagedFiles.OverflowingTheStack, "reading");
        var regulations = host.Get<RegulationStore>();
        (await regulations.ClausesAsync(secret, default)).ShouldBeNull();
        var client = await host.AdministratorAsync();
        (await client.GetAsync($"/api/regulations/{secret}/file")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await host.Get<EarlierRegulations>().ReadAllAsync();

        var states = (await regulations.AllAsync(default)).ToDictionary(text => text.Id, text => text.State);
        (states[sound], states[secret], states[damaged]).ShouldBe(("ready", "secret", "unreadable"));
        (await host.Get<FileStore>().FindRegisterFileAsync(secret)).ShouldBeNull();
        var withClauses = $"select count(*) from regulations where id = '{secret}' and clauses is not null";
        (await FaultHost.CountAsync(host.Get<IStore>(), withClauses)).ShouldBe(0);
        UploadedEdition
            .List(host.Get<ReferenceDataCache>().Current.Overrides)
            .Select(text => text.Key)
            .ShouldBe([sound]);
        foreach (var id in new[] { sound, secret, damaged })
            (await client.DeleteAsync($"/api/regulations/{id}")).EnsureSuccessStatusCode();
    }

    [Fact, Trait("group", "stress")]
    public async Task The_program_survives_every_kind_of_damage_and_starts_again_with_such_files_in_its_database()
    {
        using var folder = TemporaryFolder.OnDisk();
        var settings = await FaultHost.PreparedAsync(FaultHost.Sqlite(folder.File("procedures.db")));
        await using (var first = await AppProcess.StartAsync(settings))
        {
            using var client = await AdministratorOfAsync(first);
            await UploadDamagedAsync(client, 3 * DamagedFiles.KindCount);
            await first.KillAsync();
        }
        await using (var earlier = new ProgramFactory(settings, services => services.RemoveBackgroundWork()))
            for (var seed = 0; seed < DamagedFiles.KindCount; seed++)
                await StoreAsEarlierAsync(earlier.Services, DamagedFiles.Of(seed), "reading");

        await using var second = await AppProcess.StartAsync(settings);

        using var again = await AdministratorOfAsync(second);
        for (var read = 1; read <= DamagedFiles.KindCount; read++)
            await Eventually.TrueAsync(async () =>
            {
                var texts = (await again.GetAsync("/api/regulations").JsonAsync()).EnumerateArray();
                return texts.Count(text => text.Text("state") != "reading") >= read;
            });
        second.HasEnded.ShouldBeFalse();
    }

    /// <summary>A flipped byte may leave a file readable.</summary>
    private static async Task UploadDamagedAsync(HttpClient client, int count)
    {
        for (var seed = 0; seed < count; seed++)
        {
            var upload = PostAsync(client, UploadAddress($"{seed}-QĐ/TU", "2025-09-01"), DamagedFiles.Of(seed));
            var status = (await upload).StatusCode;
            status.ShouldBeOneOf([HttpStatusCode.OK, HttpStatusCode.UnprocessableEntity], $"seed {seed}");
            if (status == HttpStatusCode.OK)
                (await client.DeleteAsync($"/api/regulations/{(await upload.JsonAsync()).Text("id")}")).Dispose();
        }
        (await client.GetAsync("/health/ready")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    private static async Task<HttpClient> AdministratorOfAsync(AppProcess app)
    {
        var client = new HttpClient { BaseAddress = new(app.Url), Timeout = TimeSpan.FromMinutes(5) };
        client.DefaultRequestHeaders.Authorization = new("Bearer", await new Officials(client).TokenAsync("quantri"));
        return client;
    }

    private static async Task<string> StoreAsEarlierAsync(IServiceProvider services, byte[] file, string state)
    {
        using var content = new MemoryStream(file);
        var saved = await services
            .GetRequiredService<FileStore>()
            .SaveAsync(content, "text", new PersonId(1), long.MaxValue);
        var id = saved.ShouldBeOfType<UploadResult.Saved>().File.Id;
        var day = new DateOnly(2025, 9, 1);
        var regulation = new StoredRegulation(id, new Generation("Quy định", id, day, "Tỉnh ủy", day), Replaces: null);
        var marking = new Statement("update regulations set state = $2:text, clauses = '[]' where id = $1:text");
        await services
            .GetRequiredService<IDatabase>()
            .WriteAsync([RegulationStore.BuildAddCall(regulation), marking.With(id, state)]);
        return id;
    }

    private async Task<HttpResponseMessage> UploadAsync(byte[] file) =>
        await PostAsync(await host.AdministratorAsync(), UploadAddress("903-QĐ/TW", "2025-09-01"), file);

    private Task<int> CountFilePartsAsync() =>
        FaultHost.CountAsync(host.Get<IStore>(), "select count(*) from file_parts");
}
