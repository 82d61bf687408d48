using Procedures.Api.Application.Exports;

namespace Procedures.Api.Application.Meetings;

public static class MeetingsRegistration
{
    /// <summary>How cells keep their meetings.</summary>
    public static IServiceCollection AddMeetings(this IServiceCollection services) =>
        services.AddSingleton<MeetingFigures>().AddSingleton<ITakenList, MeetingList>();
}
