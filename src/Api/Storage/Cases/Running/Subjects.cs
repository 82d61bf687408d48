using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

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
        var found = samePerson == false ? [] : await NamesakesAsync(database, subject, cancel);
        PersonId person;
        if (found.Count > 0)
        {
            person = found.FirstOrDefault(entry => entry.Cell == command.Organisation, found[0]).Person;
            if (samePerson is null && found.All(entry => entry.Cell != command.Organisation))
                return (command, person);
        }
        else
        {
            var numbers = await database.WriteReturningAsync(
                StepStatements.TakePersonId.With(),
                row => row.Text(0),
                cancel
            );
            person = new(int.Parse(numbers.Single(), CultureInfo.InvariantCulture));
        }
        return (command with { Subject = subject with { Person = person } }, null);
    }

    private static async Task<List<(PersonId Person, string Name, OrganisationId Cell)>> NamesakesAsync(
        IDatabase database,
        Subject applicant,
        CancellationToken cancel
    )
    {
        if (applicant.Facts.BirthDate is not { } birth)
            return [];
        var startOfMonth = new DateOnly(birth.Year, birth.Month, 1);
        var startOfYear = new DateOnly(birth.Year, 1, 1);
        var similar = await database.ListAsync(
            StepStatements.FindApplicant.With(TextFolding.Fold(applicant.Name), birth, startOfMonth, startOfYear),
            row => (row.Person(0), Name: row.Text(1), row.Organisation(2)),
            cancel
        );
        return similar.FindAll(person => SameWords.AreEqual(person.Name, applicant.Name));
    }
}
