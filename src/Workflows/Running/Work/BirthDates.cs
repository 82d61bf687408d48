using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Checks a date of birth where it is typed: at the opening of the case, and in every form that copies it. A check at
/// the step that needs the age would be too late, because by then letters have gone out and people have met.
/// </summary>
internal sealed class BirthDates(Run run) : RunPart(run)
{
    internal const string MinAgeRule = "age.open-min";
    private const string MaxAgeRule = "age.open-max";

    /// <summary>Returns why a person born on that day cannot be an applicant today; null if the date is acceptable.</summary>
    internal Text? BirthDateError(DateOnly born)
    {
        if (born > Today)
            return new(
                $"Ngày sinh {born.Print()} ở sau hôm nay ({Today.Print()}).",
                $"The date of birth, {born.Print()}, is in the future (today is {Today.Print()})."
            );
        var months = DeadlineArithmetic.CompletedMonths(born, Today);
        if (Facts.Rules.TryAt(MinAgeRule, Today, out var minAge, Facts.Province) && months < minAge.Count)
            return new(
                $"Ngày sinh {born.Print()}: đến hôm nay mới {months / 12} tuổi, lập hồ sơ từ đủ {minAge.Short!.Vi}.",
                $"A person born on {born.Print()} is only {Plural.Format(months / 12, "year")} old. The minimum "
                    + $"age for opening a case is {minAge.Short.En}."
            );
        if (Facts.Rules.TryAt(MaxAgeRule, Today, out var maxAge, Facts.Province) && months > maxAge.Count)
            return new(
                $"Ngày sinh {born.Print()}: đến hôm nay đã {months / 12} tuổi. Đề nghị kiểm tra lại năm sinh.",
                $"A person born on {born.Print()} would be {months / 12} years old. Check the year."
            );
        return null;
    }

    /// <summary>Applies the same check to the fields of a form that copy the applicant's date of birth.</summary>
    internal void CheckBirths(HumanStep step, JsonElement data, Errors errors)
    {
        if (State.Subject.Kind != Subject.Applicant)
            return;
        foreach (
            var field in step.Fields.Where(field =>
                field is { Type: FieldType.Date, ReadOnly: false, Prefill: PathTerm { Path: "subject.birthDate" } }
            )
        )
            if (
                !errors.Has(field.Id)
                && Value.GetValue(data, field.Id).Day is { } born
                && BirthDateError(born) is { } error
            )
                errors.Add(field.Id, error);
    }
}
