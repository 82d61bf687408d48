using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

public static class RatingsRegistration
{
    /// <summary>The ratings that the register holds.</summary>
    public static IServiceCollection AddRatings(this IServiceCollection services) =>
        services
            .AddSingleton<RatingFigures>()
            .AddSingleton<RatingLists>()
            .AddSingleton<RatingHistory>()
            .AddSingleton<IListExport, RatingTableExport>()
            .AddSingleton<IListExport, RatingListExport>()
            .AddSingleton<IListExport, DueAwardExport>();
}
