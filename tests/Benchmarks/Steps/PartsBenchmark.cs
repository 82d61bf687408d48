using System.Diagnostics;
using System.Security.Cryptography;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Rules;
using Procedures.Benchmarks.Approval;
using Procedures.Running;

namespace Procedures.Benchmarks.Steps;

/// <summary>Where the time of a step goes: what is read, decided and made into rows, and what the database takes at least. One thread.</summary>
internal static class PartsBenchmark
{
    public static async Task RunAsync(Databases databases, TimeSpan time)
    {
        await using var host = await Host.StartAsync(await databases.NewAsync());
        await host.SeedAsync();
        var work = new ApprovalWork(host.ReferenceData, host.Clock.Today);
        var referenceData = host.ReferenceData;
        var definition = referenceData.Definitions.Latest(ApprovalWork.Procedure)!;
        var now = host.Clock.Now;
        var cipher = new DataCipher { Keys = new([RandomNumberGenerator.GetBytes(AesBox.KeyBytes)]) };
        var table = new Table(
            $"Parts of a step, {databases.Name}, microseconds (idle before: {Table.Percent(await Machine.IdleAsync())})",
            "step",
            "read state",
            "decide",
            "write state",
            "write events",
            "pack",
            "encrypt",
            "hash",
            "project",
            "all rows"
        );
        CaseState? before = null;
        Command? command = work.Open();
        while (command is not null)
        {
            var current = command;
            var previous = before;
            var packed = previous is null ? [] : Packed.Pack(CaseJson.WriteUtf8(previous));
            var accepted = (Accepted)Decide(previous, current);
            var after = accepted.State;
            var entry = new CaseEntry(
                after.Version,
                now,
                current.By.Person,
                current.By.Name,
                current.By.Role,
                current.By.Organisation,
                now.Day,
                accepted.Events
            );
            var payload = CaseJson.WriteUtf8(accepted.Events);
            var state = CaseJson.WriteUtf8(after);
            var (packedPayload, packedState) = (Packed.Pack(payload), Packed.Pack(state));
            table.Row(
                current is OpenCase ? "open" : previous!.WorkItems.First().Value.Step,
                previous is null ? "" : Microseconds(() => CaseJson.ReadState(Packed.Open(packed))),
                Microseconds(() => Decide(previous, current)),
                Microseconds(() => CaseJson.WriteUtf8(after)),
                Microseconds(() => CaseJson.WriteUtf8(accepted.Events)),
                Microseconds(() => (Packed.Pack(payload), Packed.Pack(state))),
                Microseconds(() => (cipher.Encrypt(packedPayload), cipher.Encrypt(packedState))),
                Microseconds(() =>
                    EventChain.HashOf(after.Id, entry, 1, EventChain.DigestOf(payload), EventChain.Start)
                ),
                Microseconds(() => Projection.Compute(previous, after, entry, definition, "/1/2/3/", previous is null)),
                Microseconds(() =>
                {
                    var rows = new StepRows(cipher: new());
                    rows.AddEntry(after.Id, entry, EventChain.Start);
                    rows.AddCase(previous, after, "/1/2/3/", previous is null);
                    rows.AddProjected(
                        after,
                        entry,
                        Projection.Compute(previous, after, entry, definition, "/1/2/3/", previous is null),
                        now
                    );
                    return rows;
                })
            );
            before = after;
            command = ApprovalWork.Next(before);
        }

        var read = new Statement("select version from register_version where id = 1");
        var roundTrip = Microseconds(() =>
            host.Store.SingleAsync(read.With(), row => row.Long(0)).GetAwaiter().GetResult()
        );
        var commit = Microseconds(() =>
            host.Store.WriteAsync([ReferenceDataCache.BuildInvalidateCall()]).GetAwaiter().GetResult()
        );
        Console.WriteLine($"\nThe smallest read takes {roundTrip}, and the smallest commit {commit}.");

        Decision Decide(CaseState? previous, Command current)
        {
            var facts = referenceData.Facts();
            facts.Add(new CaseNumberFact(definition.Prefix, now.Day.Year), 1);
            return Engine.Decide(previous, definition, facts, current, now);
        }

        string Microseconds(Func<object> part)
        {
            // the runtime optimises code only after it has run for a while
            for (var warming = Stopwatch.StartNew(); warming.Elapsed < time / 2; )
                part();
            var started = Stopwatch.GetTimestamp();
            var count = 0;
            for (; Stopwatch.GetElapsedTime(started) < time / 8; count++)
                part();
            return $"{Stopwatch.GetElapsedTime(started).TotalMicroseconds / count:0.0}";
        }
    }
}
