namespace Procedures.Api.Host.Demo;

/// <summary>How much of the demo's past has been created. The console and <see cref="StartingPage"/> show it.</summary>
internal sealed class DemoProgress
{
    private const int DaysBetweenLines = 10;

    public int Percent { get; private set; }

    public void Report(DateOnly day, DateOnly from, DateOnly until)
    {
        var done = day.DayNumber - from.DayNumber;
        Percent = 100 * done / (until.DayNumber - from.DayNumber);
        if (done % DaysBetweenLines == 0)
            Console.WriteLine($"  {day.Print()}  {Percent, 3} %");
    }
}
