namespace Procedures.Api.Application.Figures.Statistics;

/// <summary>Formats durations and shares for the diagram and its table.</summary>
public static class StatisticsWords
{
    public static string Number(decimal number, Language language) => number.ToString("0.#", language.NumberFormat());

    public static string Days(decimal days, Language language)
    {
        if (days == 0)
            return language.Say("trong ngày", "same day");
        var unit = language.Say("ngày làm việc", Plural.Word(days, "working day"));
        return $"{Number(days, language)} {unit}";
    }

    public static string Share(decimal share, Language language) =>
        Number(share * 100, language) + language.Say(" %", "%");

    public static string Late(decimal share, Language language) =>
        share == 0 ? language.Say("không trễ", "never late") : Share(share, language) + language.Say(" trễ", " late");

    public static string Times(StepTimeView step, Language language)
    {
        var done = $"{step.Done} {language.Say("lần", "done")}";
        return step.Open == 0 ? done : $"{done}, {step.Open} {language.Say("đang mở", "open")}";
    }
}
