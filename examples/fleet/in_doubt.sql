-- Errors after which a write may have been applied, and the reasons, by hour and service.
SELECT date_trunc('hour', time) AS hour, service, code, doubt, count(*) AS errors
FROM events
WHERE effect = 'maybe_applied'
GROUP BY date_trunc('hour', time), service, code, doubt
ORDER BY hour, service, code, doubt
