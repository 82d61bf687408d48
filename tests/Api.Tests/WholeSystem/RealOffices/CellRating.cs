using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>Launches a rating campaign, and takes one cell through all its shared sheets. No sheet may refuse its usual answers.</summary>
internal sealed class CellRating(WalkedRealOffice office, OfficeTasks tasks)
{
    private const int MaxSheets = 20;

    /// <summary>The columns that a closed row does not show on a phone, and the grade that follows from the points.</summary>
    private const string UnlessNeeded = ".people > tbody > tr:not(.below) > td:not(.lead) *, [name$='.selfGrade']";

    private static readonly string[] RatingSheets =
    [
        "cell-papers",
        "cell-sitting",
        "cell-report",
        "inspection",
        "appraisal",
        "decision",
        "decision-paper",
        "organisation-paper",
        "cell-meeting",
    ];

    private static readonly Dictionary<string, (string Field, string Name)[]> PeopleOfSheets = new()
    {
        ["cell-sitting"] =
        [
            ("chair", OfficeTasks.Secretary),
            ("minutesTaker", "Trần Văn Mẫu 103"),
            ("standIn", "Lê Thị Mẫu 104"),
            ("tellers[0].member", "Trần Văn Mẫu 105"),
            ("tellers[1].member", "Lê Thị Mẫu 106"),
            ("secondPerson", OfficeTasks.Deputy),
        ],
        ["decision"] =
        [
            ("chair", "Trần Văn Mẫu 303"),
            ("minutesTaker", "Lê Thị Mẫu 306"),
            ("tellers[0].member", "Trần Văn Mẫu 307"),
            ("secondPerson", "Trần Văn Mẫu 305"),
        ],
    };

    /// <summary>True: a person whom a sheet proposes is not replaced.</summary>
    public bool KeepsPrefills { get; init; }

    /// <returns>the cases of the cell and its members</returns>
    /// <param name="beforeSheet">is shown the first row of each sheet, before the sheet gets its usual answers</param>
    public async Task<List<FoundCase>> RunAsync(Func<Work, Task>? beforeSheet = null)
    {
        var cases = await LaunchAsync();
        for (var sheets = 0; await NextRowAsync(cases) is { } row; sheets++)
        {
            sheets.ShouldBeLessThan(MaxSheets, row.Form);
            await (beforeSheet?.Invoke(row) ?? Task.CompletedTask);
            var isConfirmation = row.Item.Pending is not null;
            await DoSheetAsync(
                row,
                isConfirmation ? [] : PeopleOfSheets.GetValueOrDefault(row.Item.Together!.Sheet, [])
            );
        }

        var rated = new List<FoundCase>();
        foreach (var id in cases)
            rated.Add(await office.ReadAsync(id));
        rated.ShouldAllBe(found => found.State.Outcome == "rated");
        return rated;
    }

    private async Task<List<CaseId>> LaunchAsync()
    {
        var campaign = await tasks.StartAsync("rating-campaign", "Đảng bộ tỉnh Mẫu");
        await tasks.Walker.ProcessAsync(campaign, state =>
            state.WorkItems.Values.Any(item => item.Part == Steps.SubCases.Adjusting)
        );
        await office.WaitUntilAsync(office.Today);

        var (cell, _) = await office.FindAsync(OfficeTasks.Cell);
        var cases = new List<CaseId>();
        foreach (var id in await office.BusySubCasesAsync(campaign))
        {
            if ((await office.ReadAsync(id)).State.Organisation == cell)
                cases.Add(id);
        }
        return cases;
    }

    private async Task<Work?> NextRowAsync(List<CaseId> cases)
    {
        var open = new List<Work>();
        foreach (var id in cases)
            open.AddRange(await tasks.Walker.WorkInAsync(id));
        return open.MinBy(work => Array.IndexOf(RatingSheets, work.Item.Together!.Sheet));
    }

    /// <summary>Gives every row of a task's shared sheet its usual answers, and sends the sheet. It must not be refused.</summary>
    /// <param name="people">the names for the fields of the sheet's head</param>
    private async Task DoSheetAsync(Work work, (string Field, string Name)[] people)
    {
        var holder = await tasks.Walker.HolderOfAsync(work);
        var page = await tasks.Walker.OpenAsync(holder!.Value, $"/work/sheets/{work.Item.Together!.Key}");
        var newcomer = new Newcomer(page, office.Today) { Skips = UnlessNeeded };
        foreach (var (field, name) in people)
        {
            if (!KeepsPrefills || page.ValuesOf($"f.{field}").All(value => value.Length == 0))
                page.Type($"f.{field}", $"{await office.PersonAsync(name)}").ShouldBeTrue(field);
        }
        // the shortcut for the votes needs the number present
        if (people.Length > 0)
            page.Type("f.present", Counting.Voters(page));
        // the stand-in confirms the vote on the second person, and has no account
        var hasStandIn = people.Any(person => person.Field == "standIn");
        if (hasStandIn)
            page.Type("f.confirmation", "on-paper").ShouldBeTrue();
        page.TypeAll(".usual-answers input", "80");
        foreach (var act in page.All(".usual-answers button").Select(button => button.GetAttribute("value")!).ToArray())
            await page.ActAsync(act);
        await newcomer.FillAsync();

        await page.ActAsync("send");
        // a paper's blanks are asked for once it can be printed
        if (page.Find(".errors a[href='#f-blanks']") is not null)
        {
            page.FillBlanks();
            await page.ActAsync("send");
        }
        if (hasStandIn && page.Find("[name=reviewed]") is not null)
            await page.ActAsync("send");
        page.Errors.ShouldBeNull(work.Form);
    }
}
