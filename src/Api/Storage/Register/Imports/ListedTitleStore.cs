using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>The text in an imported list's column of posts, for one member.</summary>
public sealed record ListedTitles(int Import, PersonId Person, string Name, OrganisationId Cell, string Words);

/// <summary>Reads the titles of imported lists, from which seats are suggested.</summary>
[Singleton]
public sealed class ListedTitleStore(IDatabase database)
{
    private static readonly Statement ReadTitles = new(
        $"""
        select r.import, p.id, p.name, p.cell, r.post_words from import_rows r join imports i on i.number = r.import join persons p on p.id = r.person
        where r.post_words is not null and r.state in ('new', 'changed', 'same') and i.state = 'confirmed'
        and p.state = '{MemberStates.Official}' and p.cell = r.organisation order by r.import desc, r.number
        """
    );

    private static readonly Statement ReadAnswers = new(
        "select number, answers from imports where state = 'confirmed'"
    );

    /// <summary>The latest titles of each full member who is still in the cell that the list names.</summary>
    public async Task<IEnumerable<ListedTitles>> LatestAsync()
    {
        var all = await database.ListAsync(ReadTitles.With(), row => new ListedTitles(
            row.Int(0),
            row.Person(1),
            row.Text(2),
            row.Organisation(3),
            row.Text(4)
        ));
        return all.DistinctBy(titles => titles.Person);
    }

    /// <summary>The answers that were given to each import's questions.</summary>
    public async Task<Dictionary<int, Dictionary<string, string>>> AnswersAsync()
    {
        var answers = await database.ListAsync(ReadAnswers.With(), row =>
            (row.Int(0), ImportJson.Read<Dictionary<string, string>>(row.Text(1)))
        );
        return answers.ToDictionary();
    }
}
