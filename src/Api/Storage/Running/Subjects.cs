using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Finds out whom a case is about, before it is opened.</summary>
internal static class Subjects
{
    /// <summary>
    /// Gives an applicant a person number: the existing one in the register, or a new one. An unused number does no harm. Somebody with the
    /// same name and birthday in the same cell counts as the applicant. A match in another cell is only a candidate, and is returned as
    /// <c>Known</c>.
    /// </summary>
    public static async Task<(OpenCase Command, PersonId? Known)> PrepareAsync(
        IDatabase database,
        OpenCase command,
        bool? samePerson,
        CancellationToken cancel
    )
    {
        if (command.Subject is { Kind: Subject.OrganisationKind, Organisation: null } unplaced)
            command = command with { Subject = unplaced with { Organisation = command.Organisation } };
        if (command.Subject is not { Kind: Subject.Applicant, Person: null } subject)
            return (command, null);
        PersonId? person = null;
        var found = new List<(PersonId Person, OrganisationId Cell)>();
        if (samePerson != false && subject.Facts.BirthDate is { } birth)
        {
            await database.ReadAsync(
                cancel,
                new Query(
                    StepStatements.FindApplicant.With(
                        Folded.Of(subject.Name),
                        birth,
                        new DateOnly(birth.Year, birth.Month, 1),
                        new DateOnly(birth.Year, 1, 1)
                    ),
                    row =>
                    {
                        if (SameWords.Are(row.Text(1), subject.Name))
                            found.Add((row.Person(0), row.Organisation(2)));
                    }
                )
            );
        }
        if (found.Count > 0)
        {
            person = found.FirstOrDefault(entry => entry.Cell == command.Organisation, found[0]).Person;
            if (samePerson is null && found.All(entry => entry.Cell != command.Organisation))
                return (command, person);
        }
        if (person is null)
        {
            person = await database.RunAsync(
                async transaction =>
                {
                    var number = await transaction.OneAsync(StepStatements.TakePersonId.With(), row =>
                        int.Parse(row.Text(0), CultureInfo.InvariantCulture)
                    );
                    await transaction.CommitAsync([]);
                    return new PersonId(number);
                },
                alone: true,
                cancel
            );
        }
        return (command with { Subject = subject with { Person = person } }, null);
    }
}
