using System.Text.Json;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Remembers how each numbered paper read when it was issued, and reads it again later.</summary>
internal sealed class IssuedPapers(Office office)
{
    private readonly List<Remembered> papers = [];

    private sealed record Remembered(CaseId Case, PersonId Reader, string Access, PrintedPaperView Printed);

    public async Task NoteAsync(CaseChange change)
    {
        foreach (var entry in change.Entries.Where(entry => entry.Person is not null))
        {
            var numbers = entry.Events.OfType<PaperIssued>().Select(issued => issued.Paper.Number).ToArray();
            if (numbers.Length == 0)
                continue;
            // each case of a list takes the list's number in a step of its own, and the list grows by its row
            var joined = entry
                .Events.OfType<PaperIssued>()
                .Where(issued => issued.Again)
                .Select(issued => (issued.Paper.Code, (string?)issued.Paper.Number));
            papers.RemoveAll(known => joined.Contains((known.Printed.Paper.Code, known.Printed.Paper.Number)));
            var viewer = new Staff(office).ViewerOf(entry.Person!.Value);
            var view = await office.Get<CaseQueries>().CaseAsync(viewer, change.After.Id, Language.Vietnamese);
            foreach (var paper in view?.Papers.Where(paper => !paper.Lapsed && numbers.Contains(paper.Number)) ?? [])
            {
                if (await PrintAsync(change.After.Id, viewer.Person, paper.Id) is { } printed)
                    papers.Add(
                        new(
                            change.After.Id,
                            viewer.Person,
                            await AccessOfAsync(change.After.Id, viewer.Person),
                            printed
                        )
                    );
            }
        }
    }

    public async Task CompareAsync(Dice dice, int count)
    {
        foreach (var (@case, reader, earlierAccess, original) in dice.Shuffle(papers).Take(count))
        {
            // a reader whose access has changed gets a different extract
            if (await AccessOfAsync(@case, reader) != earlierAccess)
                continue;
            if (await PrintAsync(@case, reader, original.Paper.Id) is not { } now || now.Html == original.Html)
                continue;
            var from = Math.Max(0, original.Html.AsSpan().CommonPrefixLength(now.Html) - 60);
            office.Findings.Add(
                $"an issued paper changes: {original.Paper.Name}",
                $"{original.CaseNumber} said “{string.Concat(original.Html.Skip(from).Take(200))}” and says “{string.Concat(now.Html.Skip(from).Take(200))}”"
            );
        }
    }

    private async Task<string> AccessOfAsync(CaseId @case, PersonId reader)
    {
        var seen = (
            await office.Get<CaseStore>().FindAsync(new Staff(office).ViewerOf(reader).ForReads(), @case)
        )?.Definitions;
        return JsonSerializer.Serialize(
            new
            {
                seen?.ShowsSecrets,
                seen?.Only,
                Disclosed = seen?.ShowsSecrets == true ? null : seen?.Disclosed,
            }
        );
    }

    private Task<PrintedPaperView?> PrintAsync(CaseId @case, PersonId reader, string paper) =>
        office.Get<PaperQueries>().FindAsync(new Staff(office).ViewerOf(reader), @case, paper, Language.Vietnamese);
}
